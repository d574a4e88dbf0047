package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.SchedulesView;
import dev.stationmaster.gateway.contract.SchedulesView.Schedule;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// `/api/console/stations/{name}/schedules`.
@IntegrationTest
class SchedulesApiTest {
    private static RunningGateway gateway;
    private static String token;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
    }

    @AfterEach
    void restorePartitions() {
        gateway.brokers.silentStream = "";
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void partitionsAreMergedByNextTimeAcrossTheirPages() {
        gateway.brokers.station("merged", 3);
        for (int second = 1; second <= 700; second++) {
            gateway.brokers.schedule(second % 7 == 0 ? "merged$1" : "merged$3", new byte[second]);
        }

        SchedulesView page = list("merged/schedules?offset=450&limit=200");

        assertThat(page.total()).isEqualTo(700);
        assertThat(page.missing()).isEmpty();
        assertThat(page.schedules())
                .extracting(Schedule::nextMillis)
                .isEqualTo(LongStream.rangeClosed(451, 650)
                        .map(second -> 1000 * second)
                        .boxed()
                        .toList());
        assertThat(list("merged/schedules?offset=9999").schedules()).isEmpty();
        assertThat(call("GET", "merged/schedules?limit=201", "").body()).contains("limit is 201", "200");
    }

    @Test
    void whatIsUnknownIsNotReportedAsZero() {
        gateway.brokers.station("partial", 2);
        gateway.brokers.schedule("partial$1", new byte[0]);
        gateway.brokers.schedule("partial$2", new byte[1]);
        gateway.brokers.silentStream = "partial$2";
        SchedulesView partial = list("partial/schedules");
        assertThat(partial.missing()).containsExactly(2);
        assertThat(partial.schedules())
                .singleElement()
                .extracting(Schedule::nextMillis)
                .isNull();

        gateway.brokers.station("silent", 1);
        gateway.brokers.silentStream = "silent$1";
        assertThat(call("GET", "silent/schedules", "").statusCode()).isEqualTo(503);
    }

    @Test
    void onlyAPendingScheduleCanBeReadAndCanceled() {
        gateway.brokers.station("mixed", 1);
        call("POST", "mixed/messages", "{\"text\":\"now\"}");
        call(
                "POST",
                "mixed/messages",
                "{\"text\":\"later\",\"headers\":{\"Nats-Schedule-Author\":\"ann\"},\"timing\":{\"every\":\"1h\"}}");

        MessagesView.Message message =
                Json.mapper().readValue(call("GET", "mixed/schedules/1/2", "").body(), MessagesView.Message.class);
        assertThat(new String(message.readable(), StandardCharsets.UTF_8)).isEqualTo("later");
        assertThat(message.headers())
                .containsExactlyInAnyOrder(
                        new MessagesView.Header("Nats-Schedule", "@every 3600s"),
                        new MessagesView.Header("Nats-Schedule-Author", "root"));

        assertThat(call("GET", "mixed/schedules/1/1", "").body()).contains("SM-SCHEDULE-UNKNOWN");
        assertThat(call("DELETE", "mixed/schedules/1/1", "").body()).contains("SM-SCHEDULE-UNKNOWN");
        assertThat(call("DELETE", "mixed/schedules/2/2", "").body()).contains("SM-PARTITION-UNKNOWN");
        assertThat(call("DELETE", "mixed/schedules/1/2", "").statusCode()).isEqualTo(200);
        assertThat(call("DELETE", "mixed/schedules/1/2", "").statusCode()).isEqualTo(404);
        assertThat(gateway.brokers.schedules("mixed$1")).isEmpty();
        assertThat(gateway.brokers.messages("mixed$1")).hasSize(1);
    }

    @Test
    void aMisspelledTimingFieldIsRefused() {
        gateway.brokers.station("misspelled", 1);

        HttpResponse<String> response = call(
                "POST",
                "misspelled/messages",
                "{\"text\":\"x\",\"timing\":{\"cron\":\"@daily\",\"timezone\":\"Asia/Tokyo\"}}");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("timing.timezone", "timeZone");
        assertThat(gateway.brokers.schedules("misspelled$1")).isEmpty();
    }

    private static SchedulesView list(String path) {
        HttpResponse<String> response = call("GET", path, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.mapper().readValue(response.body(), SchedulesView.class);
    }

    private static HttpResponse<String> call(String method, String path, String body) {
        return RunningGateway.call(
                method, gateway.api() + "/api/console/stations/" + path, body, "Authorization", token);
    }
}
