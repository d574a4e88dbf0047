package dev.stationmaster.desktop.compatibility;

import static dev.stationmaster.desktop.compatibility.ClusterClient.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.awaitility.Awaitility.await;

import io.nats.client.impl.Headers;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// Writes the contents of a fixture through the public interfaces. Nothing in them expires.
final class SampleData {
    static final String ROOT_PASSWORD = "fixture-root-password";
    static final String USER_PASSWORD = "fixture-user-password";
    static final String CONNECTION_TOKEN = "fixture-connection-token";
    static final String ALLOWED_ORIGIN = "https://shop.example";
    static final Duration CENTURY = Duration.ofDays(36_500);

    private final ClusterClient client;
    private final int replicas;

    SampleData(ClusterClient client, int replicas) {
        this.client = client;
        this.replicas = replicas;
    }

    /// Creates stations, a plain stream, consumers, schemas, users and settings.
    void create() throws Exception {
        createStation(client, "orders", 2, replicas);
        createStation(client, "invoices", 1, 1);
        client.post("stations/orders", Map.of("addTags", List.of("shop"), "idempotencyWindowMillis", 30_000));
        createGroup("billing", 10);
        createGroup("shipping", 1);
        createGroup("archive", 5);
        client.post("groups/orders/archive", Map.of("paused", true, "strict", true));
        createStream();
        createSchemas();
        client.post("users", Map.of("name", "operator", "kind", "management", "password", USER_PASSWORD));
        // The threshold is never reached, so nothing is sent.
        client.post(
                "notifications",
                Map.of(
                        "name",
                        "chat",
                        "address",
                        "https://chat.invalid/hook",
                        "kinds",
                        List.of("lag"),
                        "lagMessages",
                        1_000_000));
    }

    /// Adds to every kind of data. Each round uses other names.
    void append(int round) throws Exception {
        for (int number = 1; number <= 8; number++) {
            client.post(
                    "stations/orders/messages",
                    Map.of(
                            "text", "Bestellung für " + round + "." + number,
                            "headers", Map.of("region", "eu"),
                            "partition", 1 + number % 2));
        }
        client.post("stations/invoices/messages", Map.of("text", "{\"total\":" + round + "}"));
        appendToStream(round);
        consume(round);
        client.post("schemas", Map.of("name", "invoice", "text", invoiceSchema(round + 1)));
        client.post("schemas/invoice/activate", Map.of("version", round + 1));
        Map<String, ?> role = Map.of("allowRead", List.of("*"), "denyRead", List.of("invoices"));
        client.post("users", Map.of("name", "app" + round, "password", USER_PASSWORD, "role", role));
        client.post("stations/invoices", Map.of("retentionType", "bytes", "retentionValue", round * 10_000_000));
    }

    static void createStation(ClusterClient client, String name, int partitions, int stationReplicas)
            throws IOException, InterruptedException {
        client.post(
                "stations",
                Map.of(
                        "name",
                        name,
                        "retentionType",
                        "messages",
                        "retentionValue",
                        1_000,
                        "partitions",
                        partitions,
                        "replicas",
                        stationReplicas,
                        "dlsPoison",
                        true,
                        "dlsSchemaverse",
                        true));
    }

    private void createGroup(String name, int deliveriesMax) throws InterruptedException {
        createGroup(client, "orders", name, Duration.ofMinutes(10), deliveriesMax);
    }

    static void createGroup(ClusterClient client, String station, String name, Duration ackWait, int deliveriesMax)
            throws InterruptedException {
        client.call(
                "$memphis_consumer_creations",
                Map.ofEntries(
                        entry("name", name),
                        entry("username", "root"),
                        entry("station_name", station),
                        entry("connection_id", "fixture"),
                        entry("consumer_type", "application"),
                        entry("consumers_group", name),
                        entry("max_ack_time_ms", ackWait.toMillis()),
                        entry("max_msg_deliveries", deliveriesMax),
                        entry("start_consume_from_sequence", 1),
                        entry("last_messages", -1),
                        entry("req_version", 4)));
    }

    private void createStream() throws InterruptedException {
        client.call(
                "$JS.API.STREAM.CREATE.EVENTS",
                Map.of(
                        "name",
                        "EVENTS",
                        "subjects",
                        List.of("events.>"),
                        "num_replicas",
                        replicas,
                        "duplicate_window",
                        CENTURY.toNanos()));
        client.call(
                "$JS.API.CONSUMER.DURABLE.CREATE.EVENTS.reader",
                Map.of("stream_name", "EVENTS", "config", Map.of("durable_name", "reader", "ack_policy", "explicit")));
    }

    private void createSchemas() throws IOException, InterruptedException {
        createSchema("invoice", "json", invoiceSchema(1));
        // Stays pinned to version 1 while later versions of invoice are activated.
        createSchema("order", "json", "{\"properties\":{\"invoice\":{\"$ref\":\"invoice\"}}}");
        createSchema("parcel", "protobuf", "syntax = \"proto3\"; message Parcel { string id = 1; }");
        createSchema("payment", "avro", """
                {"type":"record","name":"Payment","fields":[{"name":"cents","type":"long"}]}""");
        createSchema("catalog", "graphql", "type Query { title: String }");
        client.post("stations/invoices/schema", Map.of("schema", "invoice", "enforced", true));
    }

    private void createSchema(String name, String kind, String text) throws IOException, InterruptedException {
        client.post("schemas", Map.of("name", name, "kind", kind, "text", text));
    }

    private static String invoiceSchema(int version) {
        return "{\"title\":\"Invoice " + version + "\",\"type\":\"object\",\"required\":[\"total\"]}";
    }

    /// A small message, an empty one, a binary one that is replicated in parts, and a deleted one.
    private void appendToStream(int round) throws Exception {
        byte[] large = Base64.getDecoder().decode("AP+A".repeat(200_000));
        List<byte[]> payloads = List.of(("event " + round).getBytes(UTF_8), new byte[0], large, new byte[] {1});
        long last = 0;
        for (int index = 0; index < payloads.size(); index++) {
            Headers headers = new Headers().add("Nats-Msg-Id", round + "." + index);
            last = client.nats()
                    .jetStream()
                    .publish("events.kind" + index, headers, payloads.get(index))
                    .getSeqno();
        }
        client.call("$JS.API.STREAM.MSG.DELETE.EVENTS", Map.of("seq", last));
    }

    /// Leaves acknowledged messages, a gap below an acknowledged one, and one dead letter of each kind.
    private void consume(int round) throws Exception {
        client.pull("EVENTS", "reader").ackSync(TIMEOUT);
        client.pull("orders$1", "billing").ackSync(TIMEOUT);
        client.pull("orders$2", "billing");
        client.pull("orders$2", "billing").ackSync(TIMEOUT);
        client.pull("orders$1", "shipping").nak();
        client.pull("orders$1", "shipping").ackSync(TIMEOUT);
        client.nats().publish("invoices$1.final", ("not an invoice " + round).getBytes(UTF_8));
        for (String station : List.of("orders", "invoices")) {
            await().atMost(TIMEOUT)
                    .until(
                            () -> client.get("deadletters?station=" + station)
                                    .get("total")
                                    .asInt(),
                            total -> total == round);
        }
    }
}
