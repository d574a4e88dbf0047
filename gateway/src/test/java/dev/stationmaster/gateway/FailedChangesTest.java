package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.Job;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An error means that nothing has changed, or says what has.
@IntegrationTest
class FailedChangesTest {
    private ChangeExamples examples;
    private RunningGateway gateway;

    @BeforeEach
    void start() throws IOException {
        examples = new ChangeExamples();
        gateway = examples.gateway;
    }

    @AfterEach
    void stop() throws IOException {
        examples.close();
    }

    @Test
    void withoutTheDatabase() {
        assertErrorsChangeNothing(isOn -> gateway.isDatabaseDown = isOn);
    }

    @Test
    void withoutAQuorum() {
        assertErrorsChangeNothing(isOn -> gateway.brokers.hasNoQuorum = isOn);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DELETE | /api/stations/purgeStation | {\"station_name\":\"told\",\"purge_station\":true,\"purge_dls\":true} | Already done: purged the messages",
                "POST | /api/console/stations/told | {\"dlsPoison\":false,\"addTags\":[\"eu\"]} | Already done: changed the settings",
                "POST | /api/console/stations/told | {\"addTags\":[\"eu\"]} | try again shortly"
            })
    void aRequestThatFailsHalfwaySaysWhatItHasChanged(String method, String path, String body, String ending) {
        gateway.brokers.station("told", 1);
        String token = "Bearer " + gateway.adminToken();
        gateway.isDatabaseDown = true;

        HttpResponse<String> response = RunningGateway.call(method, gateway.api() + path, body, "Authorization", token);

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(RunningGateway.json(response).path("message").asString()).endsWith(ending);
    }

    @ParameterizedTest
    @CsvSource({"POST,stations/told/purge", "DELETE,groups/told/billing", "GET,buckets"})
    void aTemporaryErrorOfJetStreamCanBeRetried(String method, String path) {
        gateway.brokers.station("told", 1);
        gateway.brokers.group("told", "billing");
        gateway.brokers.isJetStreamUnavailable = true;

        HttpResponse<String> response = RunningGateway.call(
                method, gateway.api() + "/api/console/" + path, "", "Authorization", "Bearer " + gateway.adminToken());

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).contains("stream is moving");
    }

    private void assertErrorsChangeNothing(Consumer<Boolean> fault) {
        SoftAssertions softly = new SoftAssertions();
        int errors = 0;
        for (ApiEndpoint<?, ?> route : examples.routes()) {
            awaitJobs();
            ChangeExamples.Example example = examples.prepare(route);
            String before = state();
            fault.accept(true);
            HttpResponse<String> response = examples.send(route, example);
            fault.accept(false);
            if (response.statusCode() != 200) {
                errors++;
                softly.assertThat(response.statusCode())
                        .as("%s: %s", route, response.body())
                        .isNotEqualTo(500);
                softly.assertThat(state().equals(before))
                        .as("nothing has changed after %s: %s", route, response.body())
                        .isTrue();
                // Later examples rely on this one.
                examples.send(route, examples.prepare(route));
            }
        }
        softly.assertThat(errors).as("routes that met the fault").isGreaterThan(10);
        softly.assertAll();
    }

    /// A resend that an earlier example has started changes the state in the background.
    private void awaitJobs() {
        await().pollDelay(Duration.ZERO)
                .until(() -> gateway.metadata.jobs().list(Long.MAX_VALUE, 1_000).stream()
                        .noneMatch(job -> job.state() == Job.State.RUNNING));
    }

    private String state() {
        MetadataStores stores = gateway.metadata;
        FakeBrokers brokers = gateway.brokers;
        synchronized (brokers) {
            List<String> streams = brokers.streams.entrySet().stream()
                    .map(stream ->
                            stream.getKey() + " " + stream.getValue().messages.size() + " "
                                    + stream.getValue().schedules.keySet()
                                    + stream.getValue().durables.entrySet().stream()
                                            .map(group -> List.of(
                                                    group.getKey(),
                                                    group.getValue().delivered,
                                                    group.getValue().pausedUntilMillis,
                                                    group.getValue().maxAckPending))
                                            .toList())
                    .toList();
            return Json.mapper()
                    .writeValueAsString(List.of(
                            streams,
                            brokers.schemas,
                            brokers.resent,
                            stores.users().version(),
                            stores.schemas().all(),
                            stores.settings().all(),
                            Stream.of(TagStore.Kind.values())
                                    .map(stores.tags()::ofAll)
                                    .toList(),
                            stores.deadLetters().list(DeadLetterStore.Filter.ofAll(1_000, 0))));
        }
    }
}
