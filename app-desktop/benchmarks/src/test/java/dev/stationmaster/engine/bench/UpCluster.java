package dev.stationmaster.engine.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A running cluster of `stationmaster up`, with the default settings and free ports.
record UpCluster(StartedProcess supervisor, Path data) {
    static final String USER = "root";
    static final String PASSWORD = "memphis";

    /// For [RawClient].
    static final String LOGIN = ",\"user\":\"" + USER + "\",\"pass\":\"" + PASSWORD + "\"";

    /// Returns when the cluster is ready.
    static UpCluster start(Path program, Path data, int nodes, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                program.toString(), "up", "--json", "--nodes", "" + nodes, "--ports", "auto", "--data", "" + data));
        command.addAll(List.of(options));
        return new UpCluster(StartedProcess.start(command), data);
    }

    /// The nodes as `up --json` prints them.
    JsonNode nodes() {
        return supervisor.ready().get("nodes");
    }

    static int port(JsonNode address) {
        return Integer.parseInt(address.asString().replaceAll(".*:", ""));
    }

    /// The supervisor, the nodes, the gateway and PostgreSQL.
    List<ProcessHandle> processes() throws IOException {
        return Stream.concat(withDescendants(supervisor.process().toHandle()), postgres().stream())
                .distinct()
                .toList();
    }

    List<ProcessHandle> postgres() throws IOException {
        String pid = Files.readAllLines(data.resolve("postgres/postmaster.pid")).getFirst();
        return ProcessHandle.of(Long.parseLong(pid.strip())).stream()
                .flatMap(UpCluster::withDescendants)
                .toList();
    }

    private static Stream<ProcessHandle> withDescendants(ProcessHandle process) {
        return Stream.concat(Stream.of(process), process.descendants());
    }

    void stop() throws InterruptedException {
        supervisor.stop();
    }
}
