package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.StartedCluster;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/// How a test reaches a temporary cluster: the variables of `run`, and the ready line of `up --temporary`.
record ClusterAddresses(StartedCluster cluster, Credentials credentials) {

    /// The variable of a protocol that is off is empty, so that it replaces an inherited value.
    Map<String, String> environment() {
        boolean hasTls = cluster.api().startsWith("https:");
        StartedCluster.Node first = cluster.nodes().getFirst();
        int colon = first.client().lastIndexOf(':');
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put(DataDirectory.VARIABLE, cluster.data());
        variables.put("STATIONMASTER_HOST", first.client().substring(0, colon));
        variables.put("STATIONMASTER_PORT", first.client().substring(colon + 1));
        variables.put("STATIONMASTER_USER", credentials.rootUser());
        variables.put("STATIONMASTER_PASSWORD", credentials.rootPassword());
        variables.put(
                "STATIONMASTER_NATS_URL",
                cluster.nodes().stream()
                        .map(node -> url(hasTls ? "tls" : "nats", node.client()))
                        .collect(Collectors.joining(",")));
        variables.put("STATIONMASTER_WEBSOCKET_URL", (hasTls ? "wss://" : "ws://") + first.websocket());
        variables.put(
                "STATIONMASTER_MQTT_URL",
                url(hasTls ? "mqtts" : "mqtt", first.protocols().mqtt()));
        variables.put(
                "STATIONMASTER_AMQP_URL",
                url(hasTls ? "amqps" : "amqp", first.protocols().amqp()));
        variables.put("STATIONMASTER_GRPC_ADDRESS", first.protocols().grpc());
        variables.put("STATIONMASTER_REST_URL", cluster.rest());
        variables.put("STATIONMASTER_API_URL", cluster.api());
        return variables;
    }

    /// The ready line of `up --json`, with the credentials and the variables.
    ObjectNode readyLine() {
        ObjectNode line = (ObjectNode) CommandLineMain.JSON.readTree(cluster.toJson());
        // The supervisor's own figure lacks the start of this process and the definitions.
        line.put("startupMs", ManagementFactory.getRuntimeMXBean().getUptime());
        line.put("user", credentials.rootUser());
        line.put("password", credentials.rootPassword());
        environment().forEach(line.putObject("environment")::put);
        return line;
    }

    private String url(String scheme, String address) {
        String password = URLEncoder.encode(credentials.rootPassword(), StandardCharsets.UTF_8)
                .replace("+", "%20");
        return address.isEmpty() ? "" : scheme + "://" + credentials.rootUser() + ":" + password + "@" + address;
    }
}
