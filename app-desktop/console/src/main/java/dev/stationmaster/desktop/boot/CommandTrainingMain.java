package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.CommandLineMain;
import java.util.List;
import java.util.stream.Stream;

/// The JVM that writes `cli.aot`: the most common commands, on a running cluster. A JVM loads all classes of its cache
/// when it starts, so each command that is added here slows down all others.
public final class CommandTrainingMain {
    private static final List<String> COMMANDS = List.of(
            "status",
            "status --json",
            "station create training",
            "produce training message",
            "station ls",
            "consume training --count 1 --wait 60");

    private CommandTrainingMain() {}

    /// @param arguments the cluster's data directory
    public static void main(String[] arguments) {
        for (String command : COMMANDS) {
            int code = CommandLineMain.run(withData(command, arguments[0]), System.out, System.err);
            if (code != 0) {
                System.exit(code);
            }
        }
        Launcher.main(withData("station rm training --yes", arguments[0]));
    }

    private static String[] withData(String command, String data) {
        return Stream.concat(Stream.of(command.split(" ")), Stream.of("--data", data))
                .toArray(String[]::new);
    }
}
