package dev.stationmaster.engine.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Starts a cluster in the same directory in every round, so the cold round is the first start.
record UpStartWork(int nodes, double goalSeconds) implements Work {
    private static final String FIRST_ACK = "first ack, s";
    private static final String READY = "ready, s";

    @Override
    public String name() {
        return "up-start-" + nodes;
    }

    @Override
    public String what() {
        return "from the start of up --nodes " + nodes + " to its report that it is ready, and to the first"
                + " acknowledged publish; the cold round creates the data directory";
    }

    @Override
    public List<Bar> bars() {
        return List.of(Bar.atMost(READY, Bar.NONE, goalSeconds));
    }

    @Override
    public List<Headline> headlines() {
        return List.of(new Headline(FIRST_ACK, "start of " + (nodes == 1 ? "one node" : "three nodes") + " (s)"));
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Server server = lab.restartUp(kind, name(), nodes)) {
            figures.put(FIRST_ACK, Ready.await(server, "ready"));
            server.up().ifPresent(up -> figures.put(READY, up.supervisor().millis() / 1e3));
            figures.put("CPU until then, s", server.cpuSeconds());
        }
        return figures;
    }
}
