package dev.stationmaster.engine.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// What new clusters of one node and of three cost in their second minute. The clusters of both sides idle at the same
/// time, so the first call of a round measures all of them.
final class SecondMinuteWork implements Work {
    private static final List<Integer> NODE_COUNTS = List.of(1, 3);
    private static final double MINUTE_SECONDS = 60;

    private final Map<ServerKind, Map<String, Double>> unreported = new EnumMap<>(ServerKind.class);
    private List<ServerKind> startOrder = List.of();

    @Override
    public String name() {
        return "up-second-minute";
    }

    @Override
    public String what() {
        return "all processes of new, idle clusters of one node and of three, from 60 to 120 s after the start of up";
    }

    @Override
    public List<Bar> bars() {
        return List.of();
    }

    @Override
    public List<Headline> headlines() {
        List<Headline> headlines = new ArrayList<>();
        for (int nodes : NODE_COUNTS) {
            for (String figure : List.of(IdleReading.CPU, IdleReading.WAKE_UPS, IdleReading.MEMORY)) {
                headlines.add(new Headline(nameOf(nodes, figure), "second minute, " + nameOf(nodes, figure)));
            }
        }
        return headlines;
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public void prepare(Lab lab, List<ServerKind> kinds) throws Exception {
        lab.stopShared();
        startOrder = kinds.reversed();
    }

    @Override
    public Map<String, Double> round(Lab lab, ServerKind kind) throws Exception {
        if (unreported.isEmpty()) {
            measureAll(lab);
            startOrder = startOrder.reversed();
        }
        return unreported.remove(kind);
    }

    private void measureAll(Lab lab) throws Exception {
        List<Server> servers = new CopyOnWriteArrayList<>();
        List<Path> stores = new ArrayList<>();
        Map<Server, Map<String, Double>> measured = new ConcurrentHashMap<>();
        try {
            for (ServerKind kind : startOrder) {
                Path store = lab.newStore(kind);
                stores.add(store);
                Parallel.forEach(NODE_COUNTS, nodes -> {
                    Server server = lab.startUp(kind, store.resolve("nodes-" + nodes), nodes);
                    servers.add(server);
                    Ready.await(server, "ready");
                });
            }
            Parallel.forEach(servers, server -> measured.put(server, measure(lab, server)));
        } finally {
            Parallel.forEach(servers, Server::close);
        }
        for (Path store : stores) {
            lab.delete(store);
        }
        servers.sort(Comparator.comparingInt(Server::nodeCount));
        for (Server server : servers) {
            Map<String, Double> figures = unreported.computeIfAbsent(server.kind(), _ -> new LinkedHashMap<>());
            measured.get(server).forEach((figure, value) -> figures.put(nameOf(server.nodeCount(), figure), value));
        }
    }

    /// Begins late if the starts took over a minute, and so reports when it began.
    private static Map<String, Double> measure(Lab lab, Server server) throws Exception {
        TimeUnit.MILLISECONDS.sleep((long) ((lab.scaled(MINUTE_SECONDS) - server.secondsSinceStart()) * 1_000));
        double fromSecond = server.secondsSinceStart();
        IdleReading start = IdleReading.of(server);
        lab.settle(MINUTE_SECONDS);
        Map<String, Double> figures = IdleReading.of(server).figuresSince(start);
        figures.put("measured from, s", fromSecond);
        return figures;
    }

    private static String nameOf(int nodes, String figure) {
        return nodes + (nodes == 1 ? " node, " : " nodes, ") + figure;
    }
}
