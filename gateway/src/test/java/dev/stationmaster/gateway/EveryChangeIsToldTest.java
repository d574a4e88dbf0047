package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each call of the management API that changes something leaves a row that says who did what.
@IntegrationTest
class EveryChangeIsToldTest {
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
    void everyCallThatChangesSomethingLeavesARow() {
        SoftAssertions messages = new SoftAssertions();
        for (ApiEndpoint<?, ?> route : examples.routes()) {
            String call = route.toString();
            ChangeExamples.Example example = examples.prepare(route);
            long before = newest();
            HttpResponse<String> answer = examples.send(route, example);
            assertThat(answer.statusCode()).as(call + ": " + answer.body()).isEqualTo(200);
            List<AuditEntry> rows = gateway.metadata.audit().list(Long.MAX_VALUE, 10).stream()
                    .filter(entry -> entry.id() > before)
                    .toList();
            assertThat(rows).as(call).singleElement().satisfies(row -> {
                messages.assertThat(row.message()).isEqualTo(example.message());
                assertThat(row.user()).isEqualTo("root");
                assertThat(row.address()).isEqualTo("127.0.0.1");
                assertThat(row.action()).isNotEmpty();
            });
        }
        messages.assertAll();
    }

    private long newest() {
        return gateway.metadata.audit().list(Long.MAX_VALUE, 1).stream()
                .mapToLong(AuditEntry::id)
                .findFirst()
                .orElse(0);
    }

    @Test
    void whatWasRefusedOrOnlyAskedAboutLeavesNone() {
        String token = "Bearer " + gateway.adminToken();
        String console = gateway.api() + "/api/console/";
        RunningGateway.call("DELETE", console + "stations/none", "", "Authorization", token);
        RunningGateway.post(console + "stations", "{\"name\":\"-\"}", "Authorization", token);
        RunningGateway.post(console + "stations", "{\"name\":\"x\"}");
        HttpResponse<String> plan = RunningGateway.post(
                console + "jobs",
                "{\"kind\":\"resend-dead-letters\",\"station\":\"x\",\"dryRun\":true}",
                "Authorization",
                token);
        assertThat(RunningGateway.json(plan).path("state").asString()).isEqualTo("planned");
        HttpResponse<String> activity = RunningGateway.get(console + "activity", "Authorization", token);
        assertThat(Json.mapper().readValue(activity.body(), ActivityView.class).entries())
                .isEmpty();
    }
}
