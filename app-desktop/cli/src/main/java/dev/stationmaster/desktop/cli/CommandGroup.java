package dev.stationmaster.desktop.cli;

import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// A command that only holds subcommands.
abstract class CommandGroup implements Runnable {
    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec spec;

    @Override
    public final void run() {
        throw new ParameterException(spec.commandLine(), "Missing subcommand. " + expected(spec.commandLine()));
    }

    static String expected(CommandLine command) {
        if (command.getParent() == null) {
            return "To list the commands, run: stationmaster help";
        }
        return command.getSubcommands().values().stream()
                .map(CommandLine::getCommandName)
                .distinct()
                .collect(Collectors.joining(", ", "Expected one of: ", ""));
    }
}
