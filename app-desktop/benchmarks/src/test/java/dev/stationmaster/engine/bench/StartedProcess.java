package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A `stationmaster up --json` or `broker --json` that has reported that it is ready.
///
/// @param millis from the start of the process to that report
record StartedProcess(Process process, JsonNode ready, long millis) {
    static StartedProcess start(List<String> command) throws IOException {
        long start = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String line = process.inputReader().readLine();
        long millis = (System.nanoTime() - start) / 1_000_000;
        JsonNode ready = JsonMapper.shared().readTree(line == null ? "{}" : line);
        if (!"ready".equals(ready.path("event").asString(""))) {
            process.destroy();
            throw new IllegalStateException(command + " printed " + line);
        }
        return new StartedProcess(process, ready, millis);
    }

    void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(30, TimeUnit.SECONDS)) {
            throw new IllegalStateException("Process " + process.pid() + " is still running 30 s after SIGTERM");
        }
    }
}
