package dev.stationmaster.desktop.manual;

import dev.stationmaster.desktop.cli.CommandLineMain;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Compares the commands in a page with the declarations of the command line, without running them.
final class CommandChecker {
    private static final Pattern ARGUMENT = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s'\"])+");
    private static final Pattern COMMAND = Pattern.compile("(?:^|[|&] )stationmaster ");
    private static final Pattern END_OF_COMMAND = Pattern.compile("[|&<>#].*|[0-9]>.*");

    private final CommandLine commandLine =
            new CommandLine(new CommandLineMain()).setCaseInsensitiveEnumValuesAllowed(true);

    /// Checks a line of a shell script. Its `stationmaster` command, if any, must be complete.
    Optional<String> problemInLine(String line) {
        Matcher command = COMMAND.matcher(line);
        if (!command.find()) {
            return Optional.empty();
        }
        List<String> arguments = arguments(line.substring(command.end())).stream()
                .takeWhile(argument -> !END_OF_COMMAND.matcher(argument).matches())
                .map(argument -> argument.replaceAll("^(['\"])(.*)\\1$", "$2"))
                .toList();
        try {
            commandLine.parseArgs(arguments.toArray(String[]::new));
            return Optional.empty();
        } catch (CommandLine.ParameterException e) {
            return Optional.of(line + ": " + e.getMessage());
        }
    }

    /// Checks a mention in running text, such as `group reset --back`, which may omit the program's name and required
    /// arguments. Text that does not begin with a command is ignored.
    Optional<String> problemInMention(String text) {
        List<String> arguments = arguments(text);
        CommandSpec command = commandLine.getCommandSpec();
        if (!arguments.isEmpty() && arguments.getFirst().equals("stationmaster")) {
            arguments = arguments.subList(1, arguments.size());
        } else if (arguments.isEmpty() || !command.subcommands().containsKey(arguments.getFirst())) {
            return Optional.empty();
        }
        for (String argument : arguments) {
            if (argument.equals("--")) {
                break;
            } else if (argument.startsWith("--")) {
                if (command.findOption(argument.replaceAll("=.*", "")) == null) {
                    return Optional.of(text + ": unknown option " + argument);
                }
            } else if (!command.subcommands().isEmpty() && argument.matches("[a-z]+(-[a-z]+)*")) {
                CommandLine subcommand = command.subcommands().get(argument);
                if (subcommand == null) {
                    return Optional.of(text + ": unknown subcommand " + argument);
                }
                command = subcommand.getCommandSpec();
            }
        }
        return Optional.empty();
    }

    boolean anyCommandHasOption(String name) {
        return withSubcommands(commandLine).anyMatch(command -> command.findOption(name) != null);
    }

    private static Stream<CommandSpec> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(CommandChecker::withSubcommands));
    }

    private static List<String> arguments(String line) {
        return ARGUMENT.matcher(line).results().map(MatchResult::group).toList();
    }
}
