package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.export.Exposition.Labels;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/// Flattens a node's monitoring endpoints as the Memphis.dev exporter does: a number becomes a gauge named after its
/// path, a few strings become a label of the constant 1, and everything else is omitted.
final class EndpointMetrics {
    private static final Set<String> EXPORTED_STRINGS =
            Set.of("server_id", "server_name", "version", "domain", "leader", "name");
    private static final Set<String> SKIPPED = Set.of(
            "leaf", "trusted_operators_claim", "cluster_tls_timeout", "cluster_cluster_port", "cluster_auth_timeout");
    private static final List<String> CONNECTION_GAUGES = List.of("pending_bytes", "subscriptions");
    private static final List<String> CONNECTION_COUNTERS = List.of("in_bytes", "out_bytes", "in_msgs", "out_msgs");
    private static final Pattern SEPARATORS = Pattern.compile("[^A-Za-z0-9]+");
    private static final Pattern OUTER_UNDERSCORE = Pattern.compile("^_|_$");

    private final Labels server;
    private final Exposition out;

    private EndpointMetrics(Labels server, Exposition out) {
        this.server = server;
        this.out = out;
    }

    static void collect(MonitorReading reading, Exposition out) {
        EndpointMetrics metrics = new EndpointMetrics(
                Labels.of("server_id", reading.varz().path("server_id").asString("")), out);
        reading.endpoints().forEach((endpoint, json) -> {
            metrics.flatten(endpoint, "", json);
            if (endpoint.equals("connz")) {
                metrics.sumConnections(json.path("connections"));
                metrics.clientTraffic(reading.varz());
            }
        });
    }

    private void flatten(String endpoint, String parent, JsonNode json) {
        String help = "From the monitoring endpoint " + endpoint;
        json.properties().forEach(field -> {
            String path = (parent.isEmpty() ? "" : parent + "_") + sanitize(field.getKey());
            JsonNode value = field.getValue();
            if (SKIPPED.contains(path)) {
                return;
            }
            if (value.isNumber()) {
                out.gauge(endpoint + "_" + path, help, server, value.asDouble());
            } else if (value.isObject()) {
                flatten(endpoint, path, value);
            } else if (value.isString() && EXPORTED_STRINGS.contains(field.getKey())) {
                out.gauge(endpoint + "_" + path, help, server.and("value", value.asString()), 1);
            }
        });
    }

    private void sumConnections(JsonNode connections) {
        String help = "Sum over the open connections that connz lists";
        CONNECTION_GAUGES.forEach(field -> out.gauge("connz_" + field, help, server, sum(connections, field)));
    }

    /// The Memphis.dev exporter sums these over the open connections, so that its counters fall at each disconnect.
    private void clientTraffic(JsonNode varz) {
        for (String field : CONNECTION_COUNTERS) {
            if (varz.path(field).isNumber()) {
                out.counter(
                        "connz_" + field,
                        "Of all client connections since the node started",
                        server,
                        varz.path(field).asDouble());
            }
        }
    }

    private static double sum(JsonNode connections, String field) {
        return connections
                .valueStream()
                .mapToDouble(connection -> connection.path(field).asDouble(0))
                .sum();
    }

    private static String sanitize(String key) {
        return OUTER_UNDERSCORE.matcher(SEPARATORS.matcher(key).replaceAll("_")).replaceAll("");
    }
}
