package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.Json;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// What the monitoring port of one node returned.
///
/// @param monitor its `host:port`
/// @param metrics the node's own Prometheus page; empty if the node is down or runs an earlier release
/// @param endpoints the JSON of those that responded, by name
record MonitorReading(String monitor, boolean isUp, String metrics, Map<String, JsonNode> endpoints) {
    private static final Logger log = LoggerFactory.getLogger(MonitorReading.class);
    private static final List<String> ENDPOINTS = List.of("varz", "subsz", "routez", "connz");
    private static final int RESPONSE_BYTES_MAX = 4 * 1024 * 1024;
    private static final int TIMEOUT_MILLIS = 1500;

    /// Blocks. Stops at the first failure, so that a node that hangs costs one timeout.
    static MonitorReading read(String monitor) {
        boolean isUp = false;
        String metrics = "";
        Map<String, JsonNode> endpoints = new LinkedHashMap<>();
        try {
            metrics = readMetrics(monitor);
            isUp = true;
            for (String endpoint : ENDPOINTS) {
                endpoints.put(endpoint, Json.mapper().readTree(get(monitor, endpoint)));
            }
        } catch (IOException | JacksonException e) {
            log.debug("Failed to read the monitoring port {}: {}", monitor, e.toString());
        }
        return new MonitorReading(monitor, isUp, metrics, endpoints);
    }

    JsonNode varz() {
        return endpoints.getOrDefault("varz", MissingNode.getInstance());
    }

    private static String readMetrics(String monitor) throws IOException {
        try {
            return new String(get(monitor, "metrics"), StandardCharsets.UTF_8);
        } catch (FileNotFoundException _) {
            return "";
        }
    }

    private static byte[] get(String monitor, String endpoint) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                URI.create("http://" + monitor + "/" + endpoint).toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        try (InputStream in = connection.getInputStream()) {
            byte[] body = in.readNBytes(RESPONSE_BYTES_MAX);
            if (body.length < connection.getContentLengthLong()) {
                throw new IOException("the response of /" + endpoint + " is truncated after " + body.length + " bytes");
            }
            return body;
        }
    }
}
