package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// One node of a [Server].
record ServerNode(String name, Ports ports, ProcessHandle process, Path log) {
    record Ports(int client, int monitor, int cluster) {}

    /// @param node as `up --json` prints it
    static ServerNode of(UpCluster cluster, JsonNode node) {
        int id = node.get("id").asInt();
        return new ServerNode(
                "memphis-" + (id - 1),
                new Ports(
                        UpCluster.port(node.get("client")),
                        UpCluster.port(node.get("monitor")),
                        UpCluster.port(node.get("cluster"))),
                ProcessHandle.of(node.get("pid").asLong()).orElseThrow(),
                cluster.data().resolve("logs/node-" + id + ".log"));
    }

    /// Starts a nats-server or a bare broker and does not wait.
    ///
    /// @param all the ports of every node, including this one
    static ServerNode start(ServerKind kind, Path program, Path store, List<Ports> all, int index) throws IOException {
        String name = "n" + (index + 1);
        Ports own = all.get(index);
        Path directory = all.size() == 1 ? store : store.resolve(name);
        Files.createDirectories(directory.getParent());
        List<String> command;
        if (ServerKind.isStationmaster(program) && all.size() == 1) {
            command = List.of(
                    program.toString(),
                    "broker",
                    "--port",
                    "" + own.client(),
                    "--monitor-port",
                    "" + own.monitor(),
                    "--store",
                    directory.toString());
        } else {
            Path config = directory.resolveSibling(directory.getFileName() + ".conf");
            Files.writeString(config, configuration(kind, name, directory, own, all));
            command = ServerKind.isStationmaster(program)
                    ? List.of(program.toString(), "broker", "--config", config.toString())
                    : List.of(program.toString(), "-c", config.toString());
        }
        Path log = directory.resolveSibling(directory.getFileName() + ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        return new ServerNode(name, own, process.toHandle(), log);
    }

    private static String configuration(ServerKind kind, String name, Path store, Ports own, List<Ports> all) {
        String sync = kind == ServerKind.REFERENCE_FSYNC ? ", sync_interval: always" : "";
        String text = """
                server_name: %s
                listen: "127.0.0.1:%d"
                http: "127.0.0.1:%d"
                jetstream { store_dir: "%s"%s }
                """.formatted(name, own.client(), own.monitor(), store, sync);
        String routes = all.stream()
                .map(ports -> "nats-route://127.0.0.1:" + ports.cluster())
                .collect(Collectors.joining(", "));
        return all.size() == 1
                ? text
                : text
                        + "cluster { name: bench, listen: \"127.0.0.1:%d\", routes: [%s] }%n"
                                .formatted(own.cluster(), routes);
    }

    double residentKilobytes() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))) {
            if (line.startsWith("VmRSS:")) {
                return Double.parseDouble(line.replaceAll("\\D", ""));
            }
        }
        throw new IOException("no VmRSS of " + process.pid());
    }

    /// The fsync count of the log in `/varz`; NaN for a server that does not report it.
    double flushes() throws IOException {
        try (InputStream page = URI.create("http://127.0.0.1:" + ports.monitor() + "/varz")
                .toURL()
                .openStream()) {
            return JsonMapper.shared()
                    .readTree(page)
                    .at("/jetstream/stats/log_flushes")
                    .asDouble(Double.NaN);
        }
    }
}
