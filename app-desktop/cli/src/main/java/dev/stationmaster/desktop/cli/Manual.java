package dev.stationmaster.desktop.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the man pages and the completion of the packages from the definitions of the commands.
public final class Manual {
    private static final String FILES = """
            .SH FILES
            .TP
            .I \\(ti/.local/share/stationmaster
            Default data directory of the cluster. Override it with \\-\\-data, or move it with XDG_DATA_HOME.
            It is kept when the package is removed or purged.
            """;

    private Manual() {}

    /// @param words the folder that becomes `/usr/share`
    public static void main(String[] words) throws IOException {
        CommandLine program = CommandLineMain.commandLine();
        writePages(program, Files.createDirectories(Path.of(words[0], "man", "man1")));
        Path completions = Files.createDirectories(Path.of(words[0], "bash-completion", "completions"));
        // It is read by a shell, not run.
        String completion = AutoComplete.bash(name(program), program).replaceFirst("#!.*\n", "");
        Files.writeString(completions.resolve(name(program)), completion);
    }

    private static void writePages(CommandLine command, Path folder) throws IOException {
        Files.writeString(folder.resolve(name(command) + ".1"), page(command));
        for (CommandLine below : subcommands(command)) {
            writePages(below, folder);
        }
    }

    private static String page(CommandLine command) {
        String synopsis = CommandHelp.synopsis(command.getCommandSpec());
        String options = command.getCommandSpec().args().stream()
                .filter(argument -> !argument.hidden())
                .map(argument -> item(label(argument), String.join(" ", argument.description())))
                .collect(Collectors.joining());
        String commands = subcommands(command).stream()
                .map(below -> item(name(below) + "(1)", summary(below)))
                .collect(Collectors.joining());
        return ".TH " + name(command).toUpperCase(Locale.ROOT) + " 1 \"\" Stationmaster\n.nh\n.ad l\n"
                + section("NAME", line(name(command) + " - " + summary(command)))
                + section("SYNOPSIS", line(synopsis))
                + section("DESCRIPTION", description(command)) + section("OPTIONS", options)
                + section("COMMANDS", commands)
                + (command.getParent() == null
                        ? FILES + section("EXIT STATUS", exitCodes())
                        : section("SEE ALSO", line(name(command.getParent()) + "(1)")));
    }

    /// Picocli lists a command once more for each alias.
    private static List<CommandLine> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream().distinct().toList();
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName("-");
    }

    private static String summary(CommandLine command) {
        return command.getCommandSpec().usageMessage().description()[0].split("(?<=\\.) ", 2)[0];
    }

    /// Indented lines are examples or tables, and keep their layout.
    private static String description(CommandLine command) {
        return Arrays.stream(command.getCommandSpec().usageMessage().description())
                .filter(text -> !text.isEmpty())
                .map(text -> text.startsWith(" ") ? ".nf\n" + escape(text) + "\n.fi\n" : ".PP\n" + line(text))
                .collect(Collectors.joining())
                .replaceFirst("^\\.PP\n", "");
    }

    private static String exitCodes() {
        return CommandHelp.EXIT_CODES.stream()
                .map(code -> item(code.getKey().toString(), code.getValue()))
                .collect(Collectors.joining());
    }

    private static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option ? CommandHelp.label(option) : argument.paramLabel();
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : ".SH " + title + "\n" + body;
    }

    private static String item(String label, String text) {
        return ".TP\n.B " + line(label) + line(text);
    }

    /// One line in which roff sees no order, and whose dashes and quotes can be copied to a shell.
    private static String line(String text) {
        String plain = escape(text.strip().replaceAll("\\s+", " "));
        return (plain.startsWith(".") ? "\\&" : "") + plain + "\n";
    }

    private static String escape(String text) {
        return text.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq");
    }
}
