package dev.stationmaster.engine.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Starts a cluster in the same directory in every round, so the cold round is the first start.
record UpStartWork(int nodes, double goalSeconds) implements Work {
    private static final String FIRST_ACK = "first ack, s";
    private static final String READY = "ready, s";
    private static final String DOWN = "down, s";

    @Override
    public String name() {
        return "up-start-" + nodes;
    }

    @Override
    public String what() {
        return "from the start of up --nodes " + nodes + " to its report that it is ready, and to the first"
                + " acknowledged publish; then down. The cold round creates the data directory";
    }

    @Override
    public List<Bar> bars() {
        return List.of(Bar.atMost(READY, Bar.NONE, goalSeconds));
    }

    @Override
    public List<Headline> headlines() {
        String size = nodes == 1 ? "one node" : "three nodes";
        return List.of(
                new Headline(FIRST_ACK, "start of " + size + " (s)"), new Headline(DOWN, "`down` of " + size + " (s)"));
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        Map<String, Double> figures = new LinkedHashMap<>();
        try (Server server = lab.restartUp(kind, name(), nodes)) {
            figures.put(FIRST_ACK, Ready.await(server, "ready"));
            server.up().ifPresent(up -> figures.put(READY, up.supervisor().millis() / 1e3));
            figures.put("CPU until then, s", server.cpuSeconds());
            if (server.up().isPresent()) {
                String data = server.up().orElseThrow().data().toString();
                figures.put(DOWN, TimedCommand.run(lab.options().program(kind), "down", "--data", data));
            }
        }
        return figures;
    }
}
