package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Measures the heap of another JVM with `jcmd`.
public final class JvmHeap {
    /// The serial collector prints a line for each generation, and G1 one for the heap.
    private static final Pattern USED_KILOBYTES = Pattern.compile("(?:total|committed) \\d+K, used (\\d+)K");

    private JvmHeap() {}

    /// Returns the megabytes in use after a full collection.
    public static long liveMegabytes(long pid) throws IOException, InterruptedException {
        jcmd(pid, "GC.run");
        return usedMegabytes(pid);
    }

    /// Returns the megabytes in use, garbage included.
    public static long usedMegabytes(long pid) throws IOException, InterruptedException {
        return USED_KILOBYTES
                        .matcher(jcmd(pid, "GC.heap_info"))
                        .results()
                        .mapToLong(generation -> Long.parseLong(generation.group(1)))
                        .sum()
                / 1024;
    }

    private static String jcmd(long pid, String command) throws IOException, InterruptedException {
        String program = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process jcmd = new ProcessBuilder(program, Long.toString(pid), command)
                .redirectErrorStream(true)
                .start();
        String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (jcmd.waitFor() != 0) {
            throw new IOException("jcmd " + command + " failed: " + output);
        }
        return output;
    }
}
