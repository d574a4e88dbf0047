package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Reads what processes have used from `/proc`.
final class ProcessCounters {
    /// Linux's `USER_HZ`.
    private static final double TICKS_PER_SECOND = 100;

    private ProcessCounters() {}

    /// Includes the children that have ended.
    static double cpuSeconds(List<ProcessHandle> processes) throws IOException {
        long ticks = 0;
        for (ProcessHandle process : processes) {
            for (String stat : linesUnlessEnded(directoryOf(process).resolve("stat"))) {
                String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                // utime, stime, cutime and cstime
                for (int field = 11; field <= 14; field++) {
                    ticks += Long.parseLong(fields[field]);
                }
            }
        }
        return ticks / TICKS_PER_SECOND;
    }

    /// Returns the voluntary context switches of each thread, by its ID.
    static Map<String, Long> wakeUps(List<ProcessHandle> processes) throws IOException {
        return sumByThread(processes, line -> line.startsWith("voluntary_ctxt_switches:"));
    }

    /// The same with the involuntary ones.
    static Map<String, Long> contextSwitches(List<ProcessHandle> processes) throws IOException {
        return sumByThread(processes, line -> line.contains("voluntary_ctxt_switches:"));
    }

    private static Map<String, Long> sumByThread(List<ProcessHandle> processes, Predicate<String> isCounted)
            throws IOException {
        Map<String, Long> counts = new HashMap<>();
        for (ProcessHandle process : processes) {
            Path tasks = directoryOf(process).resolve("task");
            String[] threads = tasks.toFile().list();
            for (String thread : threads == null ? new String[0] : threads) {
                for (String line : linesUnlessEnded(tasks.resolve(thread).resolve("status"))) {
                    if (isCounted.test(line)) {
                        counts.merge(thread, Long.parseLong(line.replaceAll("\\D", "")), Long::sum);
                    }
                }
            }
        }
        return counts;
    }

    /// The context switches between two readings. Those of a thread that ended in between are unknown.
    static long switchesBetween(Map<String, Long> before, Map<String, Long> after) {
        return after.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
    }

    /// @param field of `smaps_rollup`: `Rss:`, or `Pss:`, which divides shared pages among their users
    static long kilobytes(List<ProcessHandle> processes, String field) throws IOException {
        return sum(processes, "smaps_rollup", field);
    }

    /// @param field of `status`: `VmRSS:`, or `VmHWM:` for its peak
    static long statusKilobytes(List<ProcessHandle> processes, String field) throws IOException {
        return sum(processes, "status", field);
    }

    private static long sum(List<ProcessHandle> processes, String file, String field) throws IOException {
        long sum = 0;
        for (ProcessHandle process : processes) {
            for (String line : linesUnlessEnded(directoryOf(process).resolve(file))) {
                if (line.startsWith(field)) {
                    sum += Long.parseLong(line.replaceAll("\\D", ""));
                }
            }
        }
        return sum;
    }

    private static Path directoryOf(ProcessHandle process) {
        return Path.of("/proc/" + process.pid());
    }

    private static List<String> linesUnlessEnded(Path file) throws IOException {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw e;
            }
            return List.of();
        }
    }
}
