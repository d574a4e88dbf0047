package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// What three idle nodes cost. Both clusters are observed at the same time, so a round waits only once.
final class UpIdleWork implements Work {
    private static final int NODES = 3;
    private static final double ROUND_SECONDS = 45;
    private static final String CPU = "CPU, % of a core";
    private static final String WAKE_UPS = "wake-ups a second";
    private static final String MEMORY = "memory (PSS), MB";

    private final Map<ServerKind, Reading> previous = new EnumMap<>(ServerKind.class);

    private record Reading(long nanos, double cpuSeconds, Map<String, Long> wakeUps) {
        static Reading of(Server server) throws IOException {
            return new Reading(System.nanoTime(), server.cpuSeconds(), ProcessCounters.wakeUps(server.processes()));
        }
    }

    @Override
    public String name() {
        return "up-idle";
    }

    @Override
    public String what() {
        return "all processes of a new, idle cluster of three nodes, in consecutive rounds of 45 s from its start";
    }

    @Override
    public List<Bar> bars() {
        return List.of(Bar.ratioAtMost(CPU, Bar.NONE, 2));
    }

    @Override
    public List<Headline> headlines() {
        return List.of(
                new Headline(CPU, "three idle nodes, CPU (% of a core)"),
                new Headline(WAKE_UPS, "three idle nodes, wake-ups a second"),
                new Headline(MEMORY, "three idle nodes, memory (MB)"));
    }

    @Override
    public void prepare(Lab lab, List<ServerKind> kinds) throws Exception {
        lab.stopShared();
        for (ServerKind kind : kinds) {
            lab.sharedUp(kind, NODES);
        }
        for (ServerKind kind : kinds) {
            previous.put(kind, Reading.of(lab.sharedUp(kind, NODES)));
        }
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Server server = lab.sharedUp(kind, NODES);
        Reading start = previous.get(kind);
        TimeUnit.NANOSECONDS.sleep(start.nanos() + (long) (lab.scaled(ROUND_SECONDS) * 1e9) - System.nanoTime());
        server.requireAlive();
        Reading end = Reading.of(server);
        previous.put(kind, end);
        double seconds = (end.nanos() - start.nanos()) / 1e9;
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put(CPU, (end.cpuSeconds() - start.cpuSeconds()) / seconds * 100);
        figures.put(WAKE_UPS, ProcessCounters.wakeUpsBetween(start.wakeUps(), end.wakeUps()) / seconds);
        figures.put(MEMORY, ProcessCounters.kilobytes(server.processes(), "Pss:") / 1024.0);
        return figures;
    }
}
