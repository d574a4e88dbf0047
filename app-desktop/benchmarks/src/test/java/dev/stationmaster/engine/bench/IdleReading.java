package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/// The counters of all processes of an idle server at one moment.
record IdleReading(long nanos, double cpuSeconds, Map<String, Long> wakeUps, long memoryKilobytes) {
    static final String CPU = "CPU, % of a core";
    static final String WAKE_UPS = "wake-ups a second";
    static final String MEMORY = "memory (PSS), MB";

    static IdleReading of(Server server) throws IOException {
        server.requireAlive();
        return new IdleReading(
                System.nanoTime(),
                server.cpuSeconds(),
                ProcessCounters.wakeUps(server.processes()),
                ProcessCounters.kilobytes(server.processes(), "Pss:"));
    }

    Map<String, Double> figuresSince(IdleReading start) {
        double seconds = (nanos - start.nanos) / 1e9;
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put(CPU, (cpuSeconds - start.cpuSeconds) / seconds * 100);
        figures.put(WAKE_UPS, ProcessCounters.switchesBetween(start.wakeUps, wakeUps) / seconds);
        figures.put(MEMORY, memoryKilobytes / 1024.0);
        return figures;
    }
}
