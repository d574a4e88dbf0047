package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ClientType;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Producer;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/// Calls the Memphis.dev part of the management API as root, and holds the sample data of its tests.
record CompatClient(RunningGateway gateway, String token, String userAgent) {
    static final String MULTIPART = "multipart/form-data; boundary=b";
    static final String CONFIG = """
            {"dls_retention":5,"logs_retention":2,"broker_host":"Broker.Example","ui_host":"https://ui.example",
             "tiered_storage_time_sec":9,"max_msg_size_mb":1,"gc_producer_consumer_retention_hours":6}""";

    static CompatClient of(RunningGateway gateway) {
        return new CompatClient(gateway, gateway.adminToken(), "Mozilla/5.0");
    }

    /// @param path below `/api/`
    HttpResponse<String> send(String method, String path, String body, String contentType) {
        return RunningGateway.call(
                method,
                gateway.api() + "/api/" + path,
                body,
                "Authorization",
                "Bearer " + token,
                "User-Agent",
                userAgent,
                "Content-Type",
                contentType);
    }

    /// Single quotes in the body stand for double quotes.
    JsonNode expect(int status, String method, String path, String body) {
        HttpResponse<String> response = send(method, path, body.replace('\'', '"'), "application/json");
        assertThat(response.statusCode())
                .as("%s %s: %s", method, path, response.body())
                .isEqualTo(status);
        return RunningGateway.json(response);
    }

    JsonNode call(String method, String path, String body) {
        return expect(200, method, path, body);
    }

    JsonNode get(String path) {
        return call("GET", path, "");
    }

    /// Returns the message of the expected business error.
    String rejected(String method, String path, String body) {
        return expect(406, method, path, body).path("message").asString();
    }

    /// Waits until the gateway's picture of the cluster has the station.
    void awaitStation(String name) {
        Awaitility.await()
                .pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(() -> get("stations/getAllStations")
                        .findValuesAsString("name")
                        .contains(name));
    }

    static String multipart(String filename, String content) {
        return "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"" + filename
                + "\"\r\nContent-Type: application/octet-stream\r\n\r\n" + content + "\r\n--b--\r\n";
    }

    static String slack(String apiUrl, String token) {
        return """
                {"name":"slack","keys":{"url":"%s","auth_token":"%s","channel_id":"C1"},
                 "properties":{"poison_message_alert":true},"ui_url":"https://ui.example"}""".formatted(apiUrl, token);
    }

    /// Adds the producer `shop`, and the consumer `clerk` of the group `billing`.
    static void addClients(MetadataStores metadata, String station, String connection, boolean isActive) {
        Function<String, Client> client = name -> new Client(
                station,
                name,
                ClientType.APPLICATION,
                connection,
                "app",
                "go",
                4,
                1,
                isActive,
                List.of(1),
                Instant.now(),
                Instant.now());
        metadata.producers().add(Producer.of(client.apply("shop")));
        metadata.consumers().add(new ConsumerMember(0, client.apply("clerk"), "billing", 30_000, 10, 1, -1));
    }
}
