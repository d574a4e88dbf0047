package dev.stationmaster.engine.bench;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// What three idle nodes cost. Both clusters are observed at the same time, so a round waits only once.
final class UpIdleWork implements Work {
    private static final int NODES = 3;
    private static final double ROUND_SECONDS = 45;

    private final Map<ServerKind, IdleReading> previous = new EnumMap<>(ServerKind.class);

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
        return List.of(Bar.ratioAtMost(IdleReading.CPU, Bar.NONE, 2));
    }

    @Override
    public List<Headline> headlines() {
        return List.of(
                new Headline(IdleReading.CPU, "three idle nodes, CPU (% of a core)"),
                new Headline(IdleReading.WAKE_UPS, "three idle nodes, wake-ups a second"),
                new Headline(IdleReading.MEMORY, "three idle nodes, memory (MB)"));
    }

    @Override
    public void prepare(Lab lab, List<ServerKind> kinds) throws Exception {
        lab.stopShared();
        for (ServerKind kind : kinds) {
            lab.sharedUp(kind, NODES);
        }
        for (ServerKind kind : kinds) {
            previous.put(kind, IdleReading.of(lab.sharedUp(kind, NODES)));
        }
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Server server = lab.sharedUp(kind, NODES);
        IdleReading start = previous.get(kind);
        TimeUnit.NANOSECONDS.sleep(start.nanos() + (long) (lab.scaled(ROUND_SECONDS) * 1e9) - System.nanoTime());
        IdleReading end = IdleReading.of(server);
        previous.put(kind, end);
        return end.figuresSince(start);
    }
}
