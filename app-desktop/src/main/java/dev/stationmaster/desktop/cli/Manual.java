package dev.stationmaster.desktop.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the man pages and the completion of the packages from the definitions of the commands.
public final class Manual {
    private static final String CLOSING = """
            .SH FILES
            .TP
            .I \\(ti/.local/share/stationmaster
            All data of the cluster, unless \\-\\-data names another directory or XDG_DATA_HOME another place for it.
            Removing or purging the program keeps it.
            .SH EXIT STATUS
            0 fine, 1 failed, 2 wrong usage, 3 a port is taken, 4 the data directory is in use.
            """;

    private Manual() {}

    /// @param words the folder that becomes `/usr/share`
    public static void main(String[] words) throws IOException {
        CommandLine program = new CommandLine(new CommandLineMain());
        writePages(program, Files.createDirectories(Path.of(words[0], "man", "man1")));
        Path completions = Files.createDirectories(Path.of(words[0], "bash-completion", "completions"));
        // It is read by a shell, not run.
        String completion = AutoComplete.bash(name(program), program).replaceFirst("#!.*\n", "");
        Files.writeString(completions.resolve(name(program)), completion);
    }

    private static void writePages(CommandLine command, Path folder) throws IOException {
        Files.writeString(folder.resolve(name(command) + ".1"), page(command));
        for (CommandLine below : command.getSubcommands().values()) {
            writePages(below, folder);
        }
    }

    private static String page(CommandLine command) {
        String synopsis = new Help(command.getCommandSpec(), Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0);
        String options = command.getCommandSpec().args().stream()
                .filter(argument -> !argument.hidden())
                .map(argument -> item(label(argument), String.join(" ", argument.description())))
                .collect(Collectors.joining());
        String commands = command.getSubcommands().values().stream()
                .map(below -> item(name(below) + "(1)", description(below)))
                .collect(Collectors.joining());
        return ".TH " + name(command).toUpperCase(Locale.ROOT) + " 1 \"\" Stationmaster\n.nh\n.ad l\n"
                + section("NAME", line(name(command) + " - " + description(command)))
                + section("SYNOPSIS", line(synopsis))
                + section("OPTIONS", options)
                + section("COMMANDS", commands)
                + (command.getParent() == null
                        ? CLOSING
                        : section("SEE ALSO", line(name(command.getParent()) + "(1)")));
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName("-");
    }

    private static String description(CommandLine command) {
        return String.join(" ", command.getCommandSpec().usageMessage().description());
    }

    private static String label(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : "=" + option.paramLabel());
        }
        return argument.paramLabel();
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : ".SH " + title + "\n" + body;
    }

    private static String item(String label, String text) {
        return ".TP\n.B " + line(label) + line(text);
    }

    /// One line in which roff sees no order, and whose dashes and quotes can be copied to a shell.
    private static String line(String text) {
        String plain = text.strip()
                .replaceAll("\\s+", " ")
                .replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq");
        return (plain.startsWith(".") ? "\\&" : "") + plain + "\n";
    }
}
