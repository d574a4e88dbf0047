package dev.stationmaster.desktop.compatibility;

import static dev.stationmaster.desktop.compatibility.ClusterClient.TIMEOUT;
import static dev.stationmaster.desktop.compatibility.SampleData.CENTURY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.impl.Headers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Schedules and TTLs. Those of the station stay pending for a century; those of the streams are due within a day of
/// [FixtureClock#RECORDED], so the build that opens the fixture must fire the schedules. The short TTL has passed by
/// then. It is extended by the downtime unless a client writes to its group before the feature level has risen.
final class ScheduleSample {
    static final String STATION = "reminders";
    static final String DUE_STREAM_PREFIX = "DUE";

    private ScheduleSample() {}

    static void write(ClusterClient client, int replicas, int round) throws Exception {
        if (round == 1) {
            client.post(
                    "stations",
                    Map.of("name", STATION, "retentionType", "messages", "retentionValue", 100, "replicas", replicas));
            client.post("stations/" + STATION + "/recording", Map.of("recording", "off"));
        }
        String century = CENTURY.toHours() + "h";
        for (Map<String, String> headers : List.of(
                Map.of("Nats-Schedule", "@at " + FixtureClock.RECORDED.plus(CENTURY)),
                Map.of("Nats-Schedule", "@every " + century, "Nats-Schedule-TTL", "1h"),
                Map.of("Nats-TTL", century))) {
            client.post("stations/" + STATION + "/messages", Map.of("text", "reminder " + round, "headers", headers));
        }

        String stream = DUE_STREAM_PREFIX + round;
        client.createStream(stream, replicas, Map.of("allow_msg_schedules", true, "allow_msg_ttl", true));
        schedule(client, stream, "once", "@at " + FixtureClock.RECORDED.plus(Duration.ofDays(1)));
        schedule(client, stream, "interval", "@every 12h");
        schedule(client, stream, "cron", "0 0 12 * * *");
        client.publish(stream + ".expires", new Headers().add("Nats-TTL", "12h"));
        client.publish(stream + ".stays", new Headers().add("Nats-TTL", century));
    }

    static void assertWorks(ClusterClient client, int round) {
        String stream = DUE_STREAM_PREFIX + round;
        List<String> subjects = Stream.of("once", "interval", "cron", "schedule.interval", "schedule.cron", "stays")
                .map(name -> stream + "." + name)
                .toList();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            JsonNode info = client.call("$JS.API.STREAM.INFO." + stream, Map.of("subjects_filter", ">"));
            assertThat(info.at("/state/subjects").propertyNames())
                    .filteredOn(subject -> !subject.equals(stream + ".expires"))
                    .containsExactlyInAnyOrderElementsOf(subjects);
        });
    }

    static void assertShortTtlEnded(ClusterClient client, int round) {
        String stream = DUE_STREAM_PREFIX + round;
        await().atMost(TIMEOUT).untilAsserted(() -> {
            JsonNode info = client.call("$JS.API.STREAM.INFO." + stream, Map.of("subjects_filter", ">"));
            assertThat(info.at("/state/subjects").propertyNames())
                    .contains(stream + ".stays")
                    .doesNotContain(stream + ".expires");
        });
    }

    private static void schedule(ClusterClient client, String stream, String name, String schedule)
            throws InterruptedException {
        client.publish(
                stream + ".schedule." + name,
                new Headers().add("Nats-Schedule", schedule).add("Nats-Schedule-Target", stream + "." + name));
    }
}
