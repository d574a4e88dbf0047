package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/// A client in another language. It prints a line once it is ready, and answers each command with a line that starts
/// with a number. It exits at the end of its input.
record ClientProcess(Process process) implements AutoCloseable {
    static ClientProcess start(String... command) throws IOException {
        var client = new ClientProcess(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        client.readLine();
        return client;
    }

    double run(String command) throws IOException {
        process.outputWriter().append(command).append('\n').flush();
        return Double.parseDouble(readLine().split(" ", 2)[0]);
    }

    private String readLine() throws IOException {
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException(
                    "The client exited with code " + process.onExit().join().exitValue());
        }
        return line;
    }

    @Override
    public void close() throws IOException {
        try {
            process.outputWriter().close();
            process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join();
        } finally {
            process.destroy();
        }
    }
}
