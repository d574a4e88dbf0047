package dev.stationmaster.engine.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Time and CPU from its start on: of the server's processes and of the clients.
final class Watch {
    static final String SERVER_CPU = "server CPU µs/message";

    private static final OperatingSystemMXBean SELF = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private final Server server;
    private final double flushes;
    private final double serverCpu;
    private final Map<String, Long> switches;
    private final List<ProcessHandle> clients;
    private final double clientCpu;
    private final long startNanos;

    private Watch(Server server, List<ProcessHandle> clients) throws IOException {
        this.server = server;
        this.flushes = server.flushes();
        this.clients = clients;
        this.switches = ProcessCounters.contextSwitches(server.processes());
        this.serverCpu = server.cpuSeconds();
        this.clientCpu = clientCpuSeconds();
        this.startNanos = System.nanoTime();
    }

    static Watch start(Server server) throws IOException {
        return start(server, List.of());
    }

    static Watch start(Server server, List<Driver> drivers) throws IOException {
        return new Watch(
                server,
                drivers.stream().flatMap(driver -> driver.process().stream()).toList());
    }

    private double clientCpuSeconds() throws IOException {
        return clients.isEmpty() ? SELF.getProcessCpuTime() / 1e9 : ProcessCounters.cpuSeconds(clients);
    }

    /// How long a hypervisor has kept this machine's runnable CPUs waiting, in total.
    static double stolenSeconds() throws IOException {
        String total = Files.readAllLines(Path.of("/proc/stat")).getFirst();
        return Long.parseLong(total.split(" +", -1)[8]) / 100.0;
    }

    double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    /// Adds what a message costs on both sides.
    void addCpu(Map<String, Double> figures, long messages) throws IOException {
        double clientSeconds = clientCpuSeconds() - clientCpu;
        figures.put(SERVER_CPU, (server.cpuSeconds() - serverCpu) / messages * 1e6);
        figures.put("client CPU µs/message", clientSeconds / messages * 1e6);
        double switched =
                ProcessCounters.switchesBetween(switches, ProcessCounters.contextSwitches(server.processes()));
        figures.put("context switches/message", switched / messages);
    }

    /// Adds how often the server flushed, where it counts that, beside its acknowledgements.
    void addFlushes(Map<String, Double> figures, long acknowledgements) throws IOException {
        double count = server.flushes() - flushes;
        figures.put("log flushes", count);
        figures.put("acks for each flush", acknowledgements / count);
    }
}
