package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.TemporaryDirectory;
import dev.stationmaster.desktop.remote.ConsoleRequest;
import dev.stationmaster.engine.input.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// The options of `stationmaster --data DIR`, `--api URL` and `--cluster NAME`, which open the console.
@Command(name = "stationmaster")
public final class ConsoleOptions {
    /// The only argument of a start at login: starts the local cluster, and leaves the window closed.
    public static final String AUTOSTART = "--autostart";

    /// The only argument of an installer's request that the open console exit. The cluster keeps running.
    public static final String QUIT = "--quit";

    @Mixin
    private final Remote remote = new Remote();

    private ConsoleOptions() {}

    public static boolean opensConsole(String[] arguments) {
        if (arguments.length == 0 || List.of(AUTOSTART, QUIT).contains(arguments[0])) {
            return true;
        }
        return Grammar.globalsAtStart(List.of(arguments)) == arguments.length
                && Stream.of(arguments).anyMatch(argument -> argument.matches("--(data|api|cluster)(=.*)?"));
    }

    public static boolean isAutostart(List<String> arguments) {
        return arguments.equals(List.of(AUTOSTART));
    }

    public static boolean isQuit(List<String> arguments) {
        return arguments.equals(List.of(QUIT));
    }

    /// Returns empty if the arguments name no cluster.
    ///
    /// @throws ClusterException if the arguments are not valid
    public static Optional<ConsoleRequest> parse(List<String> arguments) {
        if (arguments.isEmpty() || isAutostart(arguments) || isQuit(arguments)) {
            return Optional.empty();
        }
        if (List.of(AUTOSTART, QUIT).contains(arguments.getFirst())) {
            throw ClusterException.wrongUsage(arguments.getFirst() + " cannot be combined with other arguments");
        }
        ConsoleOptions options = new ConsoleOptions();
        CommandLine.ParseResult result;
        try {
            CommandLine line =
                    new CommandLine(options).setExpandAtFiles(false).registerConverter(Path.class, new PathWord());
            result = line.parseArgs(
                    Grammar.resolveOptions(line.getCommandSpec(), arguments).toArray(String[]::new));
            Passwords.readAll(line.getCommandSpec());
        } catch (CommandLine.UnmatchedArgumentException unmatched) {
            throw ClusterException.wrongUsage(
                    "Unexpected argument '" + unmatched.getUnmatched().getFirst() + "'");
        } catch (CommandLine.ParameterException | InvalidInputException invalid) {
            throw ClusterException.wrongUsage(String.valueOf(invalid.getMessage()));
        }
        if (result.hasMatchedOption("--data") && result.matchedOptions().size() > 1) {
            throw ClusterException.wrongUsage("--data cannot be combined with other options when it opens the console");
        }
        if (options.remote.dataDirectory().filter(TemporaryDirectory::isRemoved).isPresent()) {
            // The console would offer to create a lasting cluster there.
            throw ClusterException.failed("SM-NOT-RUNNING", "That temporary cluster has been removed");
        }
        return Optional.of(new ConsoleRequest(options.remote.cluster(), options.remote.password()));
    }
}
