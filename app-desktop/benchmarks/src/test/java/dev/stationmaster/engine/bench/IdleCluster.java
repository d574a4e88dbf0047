package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/// Starts a cluster of one node twice and a bare broker once, prints the start-up times, and after a wait the memory
/// (PSS: shared pages counted by their share) of every process of the idle cluster.
public final class IdleCluster {
    private static final long GOAL_MB = 600;

    public static void main(String[] args) throws Exception {
        Path home = Path.of(args[0]);
        int wait = Usage.numbers(args, Map.of("--wait", 60)).get("--wait");
        Path folder = home.resolve("target/bench");
        Files.createDirectories(folder);
        Path data = Files.createTempDirectory(folder, "idle-").resolve("data");
        Path program = home.resolve("stationmaster");

        StartedProcess bare = StartedProcess.start(List.of(
                program.toString(),
                "broker",
                "--json",
                "--port",
                "0",
                "--store",
                data.resolveSibling("bare").toString()));
        bare.stop();
        UpCluster first = UpCluster.start(program, data, 1);
        first.stop();
        UpCluster second = UpCluster.start(program, data, 1);
        System.out.printf("bare broker ready after %d ms%n", bare.millis());
        System.out.printf(
                "cluster of one ready after %d ms on first start, %d ms on the next%n",
                first.supervisor().millis(), second.supervisor().millis());

        TimeUnit.SECONDS.sleep(wait);
        long sum = 0;
        System.out.printf("memory (PSS) %d s after ready:%n", wait);
        for (Map.Entry<String, Long> part : memory(second).entrySet()) {
            System.out.printf("  %-24s %6d MB%n", part.getKey(), part.getValue() / 1024);
            sum += part.getValue();
        }
        System.out.printf("  %-24s %6d MB (goal: under %d MB)%n", "sum", sum / 1024, GOAL_MB);
        second.stop();
        remove(data.getParent());
        if (sum / 1024 >= GOAL_MB) {
            System.exit(1);
        }
    }

    private static Map<String, Long> memory(UpCluster cluster) throws IOException {
        JsonNode ready = cluster.supervisor().ready();
        Map<String, Long> parts = new LinkedHashMap<>();
        parts.put("supervisor", kilobytes(ready.get("supervisorPid"), "Pss:"));
        for (JsonNode node : cluster.nodes()) {
            parts.put("broker " + node.get("id").asInt(), kilobytes(node.get("pid"), "Pss:"));
        }
        parts.put("gateway", kilobytes(ready.get("gatewayPid"), "Pss:"));
        List<ProcessHandle> postgres = cluster.postgres();
        parts.put("postgres (" + postgres.size() + " processes)", ProcessCounters.kilobytes(postgres, "Pss:"));
        return parts;
    }

    static long kilobytes(JsonNode pid, String field) throws IOException {
        return ProcessCounters.kilobytes(List.of(ProcessHandle.of(pid.asLong()).orElseThrow()), field);
    }

    static void remove(Path folder) throws IOException {
        try (var paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
