package dev.stationmaster.metadata.embedded;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Runs one of PostgreSQL's programs that end by themselves.
final class Program {
    /// Of the paths that PostgreSQL's programs print and store: on Windows, the system's code page.
    static final Charset ENCODING =
            Binaries.isWindows() ? Charset.forName(System.getProperty("sun.jnu.encoding")) : StandardCharsets.UTF_8;

    /// `STATUS_DLL_NOT_FOUND` of Windows.
    private static final int DLL_NOT_FOUND = 0xC0000135;

    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);

    private Program() {}

    /// Blocks until it has ended; an interrupt ends it.
    ///
    /// @throws IOException with the program's own words when it failed
    static String run(List<String> command, Duration timeout) throws IOException {
        return run(command, "", timeout);
    }

    /// @param input a few lines at most, which fit into the pipe
    static String run(List<String> command, String input, Duration timeout) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream out = process.getOutputStream()) {
            out.write(input.getBytes(StandardCharsets.UTF_8));
        }
        CompletableFuture<String> output = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> output.complete(read(process)));
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new IOException(command.getFirst() + " did not finish within " + timeout.toSeconds() + " s");
            }
        } catch (InterruptedException cause) {
            cancel(process);
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", cause);
        }
        if (process.exitValue() != 0) {
            throw new IOException(reason(output.join(), process.exitValue()));
        }
        return output.join();
    }

    /// At SIGTERM, `initdb` finishes its current step and cleans up. Killing the server that it runs would leave a
    /// shared
    /// memory segment.
    private static void cancel(Process process) {
        if (process.supportsNormalTermination()) {
            process.toHandle().destroy();
            process.onExit()
                    .completeOnTimeout(process, CANCEL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /// The line that says why, or else the last one, or else the exit code.
    static String reason(String output, int exitCode) {
        List<String> lines = output.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        return lines.stream()
                .filter(line -> line.contains("FATAL") || line.contains("PANIC") || line.contains("error:"))
                .findFirst()
                .or(() -> lines.isEmpty() ? Optional.empty() : Optional.of(lines.getLast()))
                .orElseGet(() -> "no output, " + describe(exitCode));
    }

    private static String describe(int exitCode) {
        if (exitCode == DLL_NOT_FOUND) {
            return "exit code 0xC0000135 (a DLL is missing; install the Microsoft Visual C++ Redistributable)";
        }
        if (exitCode == EmbeddedPostgres.UNKNOWN_EXIT) {
            return "exit code unknown";
        }
        // The status codes of Windows are documented in hexadecimal.
        return exitCode < 0 ? "exit code 0x%08X".formatted(exitCode) : "exit code " + exitCode;
    }

    private static String read(Process process) {
        try (BufferedReader lines = process.inputReader(ENCODING)) {
            return lines.lines().collect(Collectors.joining("\n"));
        } catch (IOException | java.io.UncheckedIOException ended) {
            return "";
        }
    }
}
