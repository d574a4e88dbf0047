package dev.stationmaster.desktop.compatibility;

import static dev.stationmaster.desktop.compatibility.ClusterClient.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/// Resend and replay jobs that have sent a part of their messages. Those of the station `paused` wait for a user.
/// Those of `interrupted` were running when the cluster ended, and continue as soon as it starts.
final class JobSample {
    static final String RESEND = "resend-dead-letters";
    static final String PAUSED = "paused";
    static final String INTERRUPTED = "interrupted";

    private static final int PAUSED_ITEMS = 4;

    /// Enough to outlast a clean stop.
    private static final int INTERRUPTED_ITEMS = 12;

    private static final int ITEMS_PER_SECOND = 2;

    private final ClusterClient client;
    private final GroupClient paused;
    private final GroupClient interrupted;

    JobSample(ClusterClient client) {
        this.client = client;
        this.paused = new GroupClient(client, PAUSED, "worker");
        this.interrupted = new GroupClient(client, INTERRUPTED, "worker");
    }

    /// Leaves all jobs paused, so that the contents can be read.
    void write(int replicas) throws Exception {
        writeDeadLetters(paused, replicas, PAUSED_ITEMS);
        for (String text : texts("stored", PAUSED_ITEMS)) {
            paused.publish(text, Map.of());
            paused.pull(text).ackSync(TIMEOUT);
        }
        startAndPause(
                "replays",
                Map.of(
                        "source", Map.of("station", PAUSED, "from", "seq:" + (PAUSED_ITEMS + 1)),
                        "target", Map.of("station", PAUSED, "group", paused.group())));
        startAndPause(
                "jobs",
                Map.of("kind", RESEND, "station", PAUSED, "toStation", ".", "edits", List.of("/failed/fixed/")));
        replayFile(PAUSED, PAUSED_ITEMS);

        writeDeadLetters(interrupted, replicas, INTERRUPTED_ITEMS);
        startAndPause("jobs", Map.of("kind", RESEND, "station", INTERRUPTED));
        replayFile(INTERRUPTED, INTERRUPTED_ITEMS);
    }

    private void resume(String station) throws IOException, InterruptedException {
        for (JsonNode job : jobsOf(client, station)) {
            client.post("jobs/" + job.get("id") + "/resume", Map.of());
        }
    }

    /// Resumes the jobs of `interrupted`, and returns once each has sent a third of its messages.
    void runUntilPartlyDone() throws IOException, InterruptedException {
        resume(INTERRUPTED);
        await().atMost(TIMEOUT)
                .until(() -> jobsOf(client, INTERRUPTED).stream()
                        .allMatch(job -> job.get("done").asInt() >= INTERRUPTED_ITEMS / 3));
    }

    void assertInterruptedJobsContinue() throws Exception {
        assertJobsDeliver(interrupted, INTERRUPTED_ITEMS, List.of("failed", "uploaded"));
    }

    void assertPausedJobsResume() throws Exception {
        resume(PAUSED);
        assertJobsDeliver(paused, PAUSED_ITEMS, List.of("stored", "fixed", "uploaded"));
    }

    /// Checks that every job ends, and that each message arrives once and in order.
    ///
    /// @param prefixes of the payloads, one for each job
    private void assertJobsDeliver(GroupClient group, int items, List<String> prefixes) throws Exception {
        List<JsonNode> jobs = jobsOf(client, group.station());
        assertThat(jobs).hasSameSizeAs(prefixes);
        for (JsonNode started : jobs) {
            JsonNode job = awaitEnd(client, started);
            assertThat(job.get("done").asInt()).as("%s", job).isEqualTo(items);
            assertThat(job.get("updatedMillis").asLong())
                    .as("the end of %s, which the release must not have reached", job)
                    .isGreaterThan(
                            FixtureClock.RECORDED.plus(Duration.ofDays(1)).toEpochMilli());
        }
        List<String> received = group.acknowledge(items * prefixes.size());
        for (String prefix : prefixes) {
            assertThat(received).filteredOn(text -> text.startsWith(prefix)).isEqualTo(texts(prefix, items));
        }
        group.assertNoBacklog();
        group.awaitDeadLetters();
    }

    static List<JsonNode> jobsOf(ClusterClient client, String station) throws IOException, InterruptedException {
        return client.get("jobs?kinds=all&limit=1000")
                .get("jobs")
                .valueStream()
                .filter(job -> job.get("station").asString().equals(station))
                .toList();
    }

    /// Returns the job once it is done.
    static JsonNode awaitEnd(ClusterClient client, JsonNode job) {
        JsonNode ended = await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> client.get("jobs/" + job.get("id")),
                        current -> !current.get("state").asString().equals("running"));
        assertThat(ended.get("state").asString()).as("%s", ended).isEqualTo("done");
        return ended;
    }

    private void writeDeadLetters(GroupClient group, int replicas, int count) throws Exception {
        SampleData.createStation(client, group.station(), 1, replicas);
        group.create();
        for (String text : texts("failed", count)) {
            group.publish(text, Map.of());
            group.reject(text);
        }
    }

    /// Uploads the file in two parts.
    private void replayFile(String station, int count) throws IOException, InterruptedException {
        String upload = UUID.randomUUID().toString();
        List<Map<String, ?>> lines = new ArrayList<>();
        for (String text : texts("uploaded", count)) {
            lines.add(Map.of("number", lines.size() + 1, "message", Map.of("text", text)));
        }
        client.post("replay-uploads/" + upload, Map.of("lines", lines.subList(0, count / 2)));
        client.post("replay-uploads/" + upload, Map.of("lines", lines.subList(count / 2, count)));
        startAndPause(
                "replays",
                Map.of("source", Map.of("upload", upload, "uploadCount", count), "target", Map.of("station", station)));
    }

    private void startAndPause(String path, Map<String, ?> request) throws IOException, InterruptedException {
        Map<String, Object> limited = new HashMap<>(request);
        limited.put("itemsPerSecond", ITEMS_PER_SECOND);
        String job = "jobs/" + client.post(path, limited).get("id");
        await().atMost(TIMEOUT).until(() -> client.get(job).get("done").asInt() > 0);
        client.post(job + "/pause", Map.of());
    }

    private static List<String> texts(String prefix, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> prefix + " " + number)
                .toList();
    }
}
