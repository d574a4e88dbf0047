package dev.stationmaster.desktop.compatibility;

import static dev.stationmaster.desktop.compatibility.ClusterClient.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import tools.jackson.databind.JsonNode;

/// Dead letters in every state of feature level 7. In the station `returns`, a message's payload names its state.
final class DeadLetterSample {
    private static final String RETURNS = "returns";
    private static final String ACCOUNTS = "accounts";

    private final ClusterClient client;
    private final GroupClient refunds;
    private final GroupClient audit;
    private final GroupClient ordered;
    private final GroupClient streamReader;
    private final String stream;

    DeadLetterSample(ClusterClient client, int round) {
        this.client = client;
        this.stream = "PARCELS" + round;
        this.refunds = new GroupClient(client, RETURNS + round, "refunds");
        this.audit = new GroupClient(client, RETURNS + round, "audit");
        this.ordered = new GroupClient(client, ACCOUNTS + round, "ordered");
        this.streamReader = new GroupClient(client, "stream:" + stream, "reader");
    }

    static boolean isIn(SortedMap<String, JsonNode> contents) {
        return contents.containsKey("station " + RETURNS + 1);
    }

    static boolean ownsStation(String name) {
        return name.startsWith(RETURNS) || name.startsWith(ACCOUNTS);
    }

    void write(int replicas) throws Exception {
        SampleData.createStation(client, refunds.station(), 1, replicas);
        refunds.create();
        audit.create();
        writeEnded();
        writeOpen();
        writeHeldKeys(replicas);
        writeStream(replicas);
    }

    /// Only the dispositions of these remain.
    private void writeEnded() throws Exception {
        resend(failInRefunds("resent"), Map.of());
        refunds.pull("resent").ackSync(TIMEOUT);

        client.post("deadletters/drop", Map.of("ids", List.of(failInRefunds("dropped"))));

        resend(failInRefunds("republished"), Map.of("toStation", "."));
        refunds.pull("republished").ackSync(TIMEOUT);
        audit.pull("republished").ackSync(TIMEOUT);
        refunds.awaitDeadLetters();
    }

    private void writeOpen() throws Exception {
        failInRefunds("open");

        refunds.publish("failed in two groups", Map.of());
        refunds.reject("failed in two groups");
        audit.reject("failed in two groups");

        long twice = failInRefunds("failed twice");
        resend(twice, Map.of());
        refunds.reject("failed twice");
        await("a new dead letter in place of the first")
                .atMost(TIMEOUT)
                .until(() -> refunds.deadLetters().stream()
                        .noneMatch(letter -> letter.get("id").asLong() == twice));
        refunds.awaitDeadLetters("open", "failed in two groups", "failed twice");

        long inFlight = failInRefunds("in flight");
        long waiting = failInRefunds("waiting");
        long edited = failInRefunds("to be edited");
        resend(inFlight, Map.of());
        refunds.pull("in flight");
        resend(waiting, Map.of());
        resend(edited, Map.of("edits", List.of("/to be edited/edited/")));
    }

    /// A dead letter holds each of the keys `a` and `b`. That of `b` is resent, and its copy waits.
    private void writeHeldKeys(int replicas) throws Exception {
        SampleData.createStation(client, ordered.station(), 1, replicas);
        ordered.create();
        client.post(
                "groups/" + ordered.station() + "/" + ordered.group(),
                Map.of("orderBy", "headers.account", "onDeadLetter", "wait"));
        for (String text : List.of("a1", "b1", "a2", "b2", "c1")) {
            publishWithKey(text);
        }
        ordered.reject("a1");
        long resent = ordered.reject("b1");
        ordered.pull("c1").ackSync(TIMEOUT);
        resend(resent, Map.of());
    }

    private void writeStream(int replicas) throws Exception {
        client.createStream(stream, replicas, Map.of("metadata", Map.of("stationmaster.dead-letters", "keep")));
        client.call(
                "$JS.API.CONSUMER.DURABLE.CREATE." + stream + ".reader",
                Map.of("stream_name", stream, "config", Map.of("durable_name", "reader", "ack_policy", "explicit")));
        client.nats().jetStream().publish(stream + ".eu", "open".getBytes(UTF_8));
        client.nats().jetStream().publish(stream + ".us", "waiting".getBytes(UTF_8));
        streamReader.reject("open");
        resend(streamReader.reject("waiting"), Map.of());
    }

    /// Resends by the IDs that the release reported in `stored`.
    void assertWorks(SortedMap<String, JsonNode> stored) throws Exception {
        assertThat(refunds.acknowledge(3)).containsExactlyInAnyOrder("in flight", "waiting", "edited");
        assertHeldKeysContinue(stored);

        resend(storedId(stored, refunds, "failed in two groups"), Map.of());
        assertThat(refunds.acknowledge(1)).containsExactly("failed in two groups");
        assertThat(audit.acknowledge(1)).containsExactly("failed in two groups");

        assertThat(streamReader.acknowledge(1)).containsExactly("waiting");

        long lastId = stored.values().stream()
                .mapToLong(item -> item.at("/letter/id").asLong(0))
                .max()
                .orElseThrow();
        assertThat(failInRefunds("new")).as("ID of a new dead letter").isGreaterThan(lastId);

        refunds.awaitDeadLetters("open", "failed twice", "new");
        audit.awaitDeadLetters();
        ordered.awaitDeadLetters();
        streamReader.awaitDeadLetters("open");
        for (GroupClient group : List.of(refunds, audit, ordered, streamReader)) {
            group.assertNoBacklog();
        }
    }

    private void assertHeldKeysContinue(SortedMap<String, JsonNode> stored) throws Exception {
        publishWithKey("c2");
        assertThat(ordered.acknowledge(3))
                .as("deliveries while key a is held")
                .containsExactlyInAnyOrder("b1", "b2", "c2")
                .containsSubsequence("b1", "b2");
        resend(storedId(stored, ordered, "a1"), Map.of());
        assertThat(ordered.acknowledge(2)).containsExactly("a1", "a2");
    }

    private static long storedId(SortedMap<String, JsonNode> stored, GroupClient group, String text) {
        return stored.values().stream()
                .map(item -> item.path("letter"))
                .filter(letter -> letter.path("station").asString("").equals(group.station())
                        && GroupClient.textOf(letter).equals(text))
                .findFirst()
                .orElseThrow()
                .get("id")
                .asLong();
    }

    /// Publishes a message that only the group `refunds` rejects, and returns the ID of its dead letter.
    private long failInRefunds(String text) throws Exception {
        refunds.publish(text, Map.of("region", "eu"));
        audit.pull(text).ackSync(TIMEOUT);
        return refunds.reject(text);
    }

    private void publishWithKey(String text) throws IOException, InterruptedException {
        ordered.publish(text, Map.of("account", text.substring(0, 1)));
    }

    private void resend(long id, Map<String, ?> options) throws IOException, InterruptedException {
        Map<String, Object> request = new HashMap<>(options);
        request.putAll(Map.of("kind", JobSample.RESEND, "ids", List.of(id)));
        JsonNode job = JobSample.awaitEnd(client, client.post("jobs", request));
        assertThat(job.get("done").asInt()).as("%s", job).isOne();
    }
}
