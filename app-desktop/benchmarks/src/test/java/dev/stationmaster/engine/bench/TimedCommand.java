package dev.stationmaster.engine.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs a command that must succeed.
final class TimedCommand {
    private TimedCommand() {}

    /// @return seconds from the start of the process to its exit
    static double run(Path program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(program.toString());
        long start = System.nanoTime();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + " exited with " + process.exitValue() + ": " + output);
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
