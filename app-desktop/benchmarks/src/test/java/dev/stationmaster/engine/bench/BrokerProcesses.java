package dev.stationmaster.engine.bench;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The processes of a broker that the user has started. Without any, its CPU time is unknown.
record BrokerProcesses(List<ProcessHandle> roots) {
    /// Reads an optional argument of process IDs, separated by commas.
    static BrokerProcesses parse(String[] args, int index) {
        return new BrokerProcesses(
                index < args.length
                        ? Arrays.stream(args[index].split(",", -1))
                                .map(BrokerProcesses::find)
                                .toList()
                        : List.of());
    }

    private static ProcessHandle find(String pid) {
        return ProcessHandle.of(Long.parseLong(pid))
                .orElseThrow(() -> new IllegalArgumentException("No process has the ID " + pid));
    }

    /// Returns the rate of a load, and the CPU time of these processes and their descendants for each message.
    Map<String, Double> measure(String name, int messages, Parallel.Part load) throws Exception {
        List<ProcessHandle> processes = roots.stream()
                .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .distinct()
                .toList();
        double cpuBefore = ProcessCounters.cpuSeconds(processes);
        long start = System.nanoTime();
        load.run();
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put(name + ", messages/s", 1e9 * messages / (System.nanoTime() - start));
        double cpu = roots.isEmpty() ? Double.NaN : ProcessCounters.cpuSeconds(processes) - cpuBefore;
        figures.put(name + ", " + Watch.SERVER_CPU, cpu / messages * 1e6);
        return figures;
    }
}
