package dev.stationmaster.gateway.feed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.FeedSubscription;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class FeedTest {
    private static final String STATIONS = "get_all_stations_data";

    private final List<String> requests = new ArrayList<>();
    private final List<String> published = new ArrayList<>();
    private final Map<String, String> responses = new HashMap<>();
    private final FeedKeys keys = new FeedKeys(this::get, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
    private long nanos;

    private final FeedTopic topic = new FeedTopic(
            keys.source("ann", STATIONS),
            (subject, snapshot) -> published.add(subject + " " + new String(snapshot, UTF_8)),
            () -> nanos);

    private Optional<byte[]> get(String user, String target) {
        requests.add(target);
        return Optional.ofNullable(responses.get(user)).map(body -> body.getBytes(UTF_8));
    }

    @Test
    void publishesAtOnceThenOnChangeAndAtLeastEvery20Seconds() {
        responses.put("ann", "{\"stations\": [1]}");
        assertThat(after(0, "a")).containsExactly("a [1]");
        responses.put("ann", "{\"stations\": [2]}");
        assertThat(after(750, "a")).as("at most once a second").isEmpty();
        assertThat(after(250, "a")).containsExactly("a [2]");
        assertThat(IntStream.range(0, 80).mapToObj(_ -> after(250, "a")).flatMap(List::stream))
                .containsExactly("a [2]");
    }

    @Test
    void aSecondConnectionGetsTheSharedSnapshotAtOnce() {
        responses.put("ann", "{\"stations\": []}");
        after(0, "a");
        assertThat(after(250, "a", "b")).containsExactly("b []");
        assertThat(requests).hasSize(1);
    }

    @Test
    void aRejectedQueryPublishesNothingUntilItSucceedsAgain() {
        responses.put("ann", "{\"stations\": [1]}");
        after(0, "a");
        responses.clear();
        assertThat(after(1_000, "a")).isEmpty();
        assertThat(after(1_000, "a", "b")).isEmpty();
        responses.put("ann", "{\"stations\": [1]}");
        assertThat(after(4_000, "a", "b")).containsExactlyInAnyOrder("a [1]", "b [1]");
    }

    @Test
    void aKeyWithoutSubscribersIsNoLongerQueried() {
        Feed feed = new Feed(null, keys, Runnable::run, () -> nanos, () -> true);
        feed.update(List.of(
                new FeedSubscription("ann", "c1", STATIONS, "memphis-0"),
                new FeedSubscription("ann", "c2", STATIONS, "memphis-1")));
        assertThat(requests).hasSize(1);
        nanos += FeedTopic.REPEAT.toNanos();
        feed.update(List.of(new FeedSubscription("ann", "c1", "unknown", "memphis-0")));
        assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "station_overview_data.orders.eu.-1, getStationOverviewData?station_name=orders.eu&partition_number=-1",
        "poison_message_journey_data.7&x=1, getPoisonMessageJourney?message_id=7%26x%3D1",
        "syslogs_data, log_type=external&log_source=empty",
        "syslogs_data.err.memphis-1, log_type=err&log_source=memphis-1"
    })
    void aKeysArgumentsBecomeParameters(String key, String target) {
        assertThat(keys.source("ann", key).read()).isEmpty();
        assertThat(requests).singleElement().asString().endsWith(target);
    }

    @Test
    void onlyAJobThatFinishesDuringTheSubscriptionIsAnnounced() {
        SnapshotSource messages = keys.source("ann", "get_system_messages");
        String tasks =
                "{\"async_tasks\": [{\"id\": 2, \"station_name\": \"orders\", \"status\": \"%s\"}, {\"id\": 1, \"status\": \"failed\"}]}";
        responses.put("ann", tasks.formatted("running"));
        assertThat(messages.read().orElseThrow()).isEmpty();
        responses.put("ann", tasks.formatted("completed"));
        JsonNode announced = messages.read().orElseThrow();
        assertThat(announced.findValuesAsString("message_payload"))
                .containsExactly("Resending the dead letters of station orders completed");
        assertThat(messages.read()).contains(announced);
    }

    private List<String> after(long millis, String... subjects) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
        published.clear();
        topic.update(Set.of(subjects), Runnable::run);
        return List.copyOf(published);
    }
}
