package dev.stationmaster.desktop.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Reads everything that a cluster stores, without changing it. Values that depend on the clock, the leaders or the
/// connected clients are left out.
final class ClusterContents {
    /// A longer payload is replaced by its digest.
    private static final int PAYLOAD_CHARS_MAX = 200;

    private static final int HEADER_CHARS_MAX = 10_000;

    private static final List<String> INTERNAL_STREAMS = List.of(
            "$SM_amqp_topology",
            "$SM_mqtt_backlog",
            "$SM_mqtt_packets",
            "$SM_mqtt_retained",
            "$SM_mqtt_sessions",
            "$SM_mqtt_subscriptions");

    private final ClusterClient client;
    private final SortedMap<String, JsonNode> items = new TreeMap<>();

    private ClusterContents(ClusterClient client) {
        this.client = client;
    }

    /// Returns the items by kind and name, for example `message orders$1 3`.
    static SortedMap<String, JsonNode> read(ClusterClient client) throws IOException, InterruptedException {
        ClusterContents contents = new ClusterContents(client);
        contents.readStations();
        contents.readStreams();
        contents.readDeadLetters();
        contents.readJobs();
        contents.readSchemas();
        contents.readUsersAndNotifications();
        return contents.items;
    }

    static void assertMatch(SortedMap<String, JsonNode> expected, SortedMap<String, JsonNode> actual) {
        assertThat(actual.keySet()).containsExactlyElementsOf(expected.keySet());
        List<String> differences = new ArrayList<>();
        expected.forEach((name, item) -> compare(name, item, actual.get(name), differences));
        assertThat(differences).isEmpty();
    }

    /// Fields that a later release adds are not differences.
    private static void compare(String path, JsonNode expected, JsonNode actual, List<String> differences) {
        if (expected.isObject() && actual.isObject()) {
            expected.forEachEntry((name, value) -> compare(path + "/" + name, value, actual.path(name), differences));
        } else if (expected.isArray() && actual.isArray() && expected.size() == actual.size()) {
            for (int index = 0; index < expected.size(); index++) {
                compare(path + "/" + index, expected.get(index), actual.get(index), differences);
            }
        } else if (!expected.equals(actual)) {
            differences.add(path + ": expected " + expected + " but was " + actual);
        }
    }

    private void readStations() throws IOException, InterruptedException {
        for (JsonNode row : client.get("stations").get("stations")) {
            String name = row.get("name").asString();
            if (!name.startsWith("stream:")) {
                items.put("station " + name, client.get("stations/" + name).get("settings"));
                items.put("schema history " + name, client.get("stations/" + name + "/schema"));
            }
            if (name.equals(ScheduleSample.STATION)) {
                items.put("schedules " + name, client.get("stations/" + name + "/schedules"));
            }
        }
        for (JsonNode row : client.get("groups").get("groups")) {
            String name = row.get("station").asString() + "/" + row.get("group").asString();
            JsonNode group = client.get("groups/" + name);
            if (DeadLetterSample.ownsStation(row.get("station").asString())) {
                // Each leader counts this time from its election.
                group.at("/blockedKeys/blocked").forEach(key -> ((ObjectNode) key).remove("sinceMillis"));
                items.put("ledger " + name, only(group, "ledger", "blockedKeys"));
            }
            ObjectNode settings = (ObjectNode) group.get("settings");
            // The end of a pause is computed from the clock and varies by milliseconds.
            settings.put("isPaused", !settings.remove("pausedUntilMillis").isNull());
            items.put("group " + name, settings);
        }
    }

    /// The internal streams are not listed, but can be read by name.
    private List<JsonNode> streams() throws InterruptedException {
        List<JsonNode> streams = new ArrayList<>();
        client.call("$JS.API.STREAM.LIST", Map.of()).get("streams").forEach(streams::add);
        streams.removeIf(stream ->
                INTERNAL_STREAMS.contains(stream.get("config").get("name").asString()));
        for (String name : INTERNAL_STREAMS) {
            client.findStream(name).ifPresent(streams::add);
        }
        return streams;
    }

    private void readStreams() throws InterruptedException {
        for (JsonNode stream : streams()) {
            String name = stream.get("config").get("name").asString();
            // These change at the start: schedules fire, jobs continue, and connected sessions become disconnected.
            if (name.startsWith(ScheduleSample.DUE_STREAM_PREFIX)
                    || name.startsWith(JobSample.INTERRUPTED)
                    || name.equals("$SM_mqtt_sessions")) {
                items.put("stream " + name, only(stream, "config", "created"));
                continue;
            }
            items.put("stream " + name, only(stream, "config", "created", "state"));
            readMessages(name, stream.get("state").get("messages").asInt());
            for (JsonNode consumer :
                    client.call("$JS.API.CONSUMER.LIST." + name, Map.of()).get("consumers")) {
                ObjectNode position = only(consumer, "config", "created", "num_ack_pending", "num_pending");
                position.set("delivered", only(consumer.get("delivered"), "consumer_seq", "stream_seq"));
                position.set("ack_floor", only(consumer.get("ack_floor"), "stream_seq"));
                items.put("consumer " + name + " " + consumer.get("name").asString(), position);
            }
        }
    }

    private void readMessages(String stream, int count) throws InterruptedException {
        long sequence = 0;
        for (int read = 0; read < count; read++) {
            Optional<JsonNode> next =
                    client.find("$JS.API.STREAM.MSG.GET." + stream, Map.of("seq", sequence + 1, "next_by_subj", ">"));
            if (next.isEmpty()) {
                // The count includes resent copies, which only their group can read.
                return;
            }
            ObjectNode message = (ObjectNode) next.get().get("message");
            maybeDigest(message, "data", PAYLOAD_CHARS_MAX);
            maybeDigest(message, "hdrs", HEADER_CHARS_MAX);
            sequence = message.get("seq").asLong();
            items.put("message " + stream + " " + sequence, message);
        }
    }

    private static void maybeDigest(ObjectNode message, String field, int charsMax) {
        String value = message.path(field).asString("");
        if (value.length() > charsMax) {
            message.put(field, "sha256:" + DataFixture.sha256(value.getBytes(UTF_8)));
        }
    }

    private void readDeadLetters() throws IOException, InterruptedException {
        JsonNode page = client.get("deadletters?limit=100");
        assertThat(page.get("deadLetters")).hasSize(page.get("total").asInt());
        items.put("dead letter retention", only(page, "keptHours"));
        for (JsonNode letter : page.get("deadLetters")) {
            long id = letter.get("id").asLong();
            ObjectNode item = only(client.get("deadletters/" + id), "letter", "headers", "deliveries");
            if (letter.get("station").asString().equals(JobSample.INTERRUPTED)) {
                item.withObjectProperty("letter").remove(List.of("resent", "resentMillis"));
            }
            items.put("dead letter " + id, item);
        }
    }

    /// Only those of [JobSample]: jobs that have ended expire.
    private void readJobs() throws IOException, InterruptedException {
        for (JsonNode job : JobSample.jobsOf(client, JobSample.PAUSED)) {
            ObjectNode item = (ObjectNode) job;
            item.set(
                    "outcomes",
                    client.get("jobs/" + job.get("id") + "/outcomes").get("outcomes"));
            items.put("job " + job.get("id"), item);
        }
        for (JsonNode job : JobSample.jobsOf(client, JobSample.INTERRUPTED)) {
            items.put(
                    "job " + job.get("id"),
                    only(job, "kind", "station", "total", "itemsPerSecond", "user", "createdMillis"));
        }
    }

    private void readSchemas() throws IOException, InterruptedException {
        for (JsonNode row : client.get("schemas").get("schemas")) {
            String name = row.get("name").asString();
            ObjectNode schema = (ObjectNode) client.get("schemas/" + name);
            // The description of a change is computed, not stored.
            schema.get("versions").forEach(version -> ((ObjectNode) version).remove("change"));
            items.put("schema " + name, schema);
        }
    }

    private void readUsersAndNotifications() throws IOException, InterruptedException {
        for (JsonNode user : client.get("users").get("users")) {
            items.put(
                    "user " + user.get("name").asString(),
                    only(user, "kind", "role", "description", "createdBy", "createdMillis"));
        }
        for (JsonNode target : client.get("notifications").get("targets")) {
            items.put(
                    "notification target " + target.get("name").asString(),
                    only(target, "address", "form", "kinds", "lagMessages", "lagSeconds"));
        }
    }

    private static ObjectNode only(JsonNode object, String... fields) {
        return ((ObjectNode) object).deepCopy().retain(fields);
    }
}
