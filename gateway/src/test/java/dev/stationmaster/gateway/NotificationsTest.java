package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.contract.NotificationsView;
import dev.stationmaster.gateway.notify.ChatServer;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.NewDeadLetter;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Who is notified, over the management API, and what he gets of a whole gateway.
@IntegrationTest
class NotificationsTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private RunningGateway gateway;
    private String token;
    private ChatServer chat;

    @BeforeEach
    void start() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
        chat = new ChatServer();
    }

    @AfterEach
    void stop() {
        chat.close();
        gateway.close();
    }

    private HttpResponse<String> ask(String method, String path, String body) {
        return RunningGateway.call(
                method, gateway.api() + "/api/console/notifications" + path, body, "Authorization", token);
    }

    private NotificationsView.Target add(String more) {
        HttpResponse<String> answer = ask(
                "POST",
                "",
                "{\"name\":\"team chat\",\"address\":\"" + chat.url("/services/T0SECRET") + "\"" + more + "}");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.mapper().readValue(answer.body(), NotificationsView.Target.class);
    }

    private NotificationsView list() {
        return Json.mapper().readValue(ask("GET", "", "").body(), NotificationsView.class);
    }

    @Test
    void aTargetIsAddedTriedChangedAndRemoved() {
        assertThat(add("").address()).isEqualTo(chat.url("/…"));
        HttpResponse<String> tried = ask("POST", "/team%20chat/test", "");
        NotificationsView.Tried answer = Json.mapper().readValue(tried.body(), NotificationsView.Tried.class);
        assertThat(answer.taken()).isTrue();
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.answer()).isEqualTo("ok");
        assertThat(chat.notices()).containsExactly(answer.sent());
        assertThat(answer.sent().kind()).isEqualTo(NoticeKind.TEST);
        assertThat(list().targets()).singleElement().satisfies(one -> {
            assertThat(one.workedMillis()).isNotNull();
            assertThat(one.failure()).isEmpty();
        });
        chat.status = 403;
        chat.answer = "invalid_token";
        assertThat(ask("POST", "/team%20chat/test", "").body()).contains("\"status\":403", "invalid_token");
        assertThat(list().targets().getFirst().failure()).isEqualTo("HTTP 403");
        HttpResponse<String> changed = ask("POST", "", "{\"name\":\"team chat\",\"kinds\":[\"nodes\"]}");
        assertThat(changed.body()).contains("\"kinds\":[\"nodes\"]", chat.url("/…"));
        assertThat(ask("DELETE", "/team%20chat", "").statusCode()).isEqualTo(200);
        assertThat(list().targets()).isEmpty();
        assertThat(ask("DELETE", "/team%20chat", "").statusCode()).isEqualTo(404);
        assertThat(ask("POST", "/team%20chat/test", "").statusCode()).isEqualTo(404);
    }

    @Test
    void theSecretOfAnAddressIsNeitherShownNorStoredInClear() {
        add("");
        assertThat(ask("GET", "", "").body()).doesNotContain("T0SECRET");
        assertThat(gateway.metadata.settings().get("notification.team chat").orElseThrow())
                .contains("team chat")
                .doesNotContain("T0SECRET", "127.0.0.1");
    }

    @Test
    void whatProgramsGetIsDocumented() {
        assertThat(RunningGateway.json(RunningGateway.get(gateway.api() + "/openapi.json"))
                        .at("/components/schemas/Notice/properties")
                        .propertyNames())
                .contains("kind", "text", "station", "group", "count", "cause", "reason", "link");
    }

    @Test
    void thereAreTwentyAtMost() {
        for (int i = 0; i < 20; i++) {
            assertThat(ask("POST", "", "{\"name\":\"t" + i + "\",\"address\":\"" + chat.url("/") + "\"}")
                            .statusCode())
                    .isEqualTo(200);
        }
        HttpResponse<String> refused = ask("POST", "", "{\"name\":\"more\",\"address\":\"" + chat.url("/") + "\"}");
        assertThat(refused.statusCode()).isEqualTo(406);
        assertThat(refused.body()).contains("SM-NOTIFICATIONS-FULL");
        assertThat(ask("POST", "", "{\"name\":\"t3\",\"kinds\":[\"lag\"]}").statusCode())
                .isEqualTo(200);
    }

    @Test
    void deadLettersAndLagReachTheTarget() {
        add(",\"lagMessages\":1,\"lagSeconds\":1");
        gateway.brokers.station("orders", 1);
        for (int i = 0; i < 5; i++) {
            RunningGateway.post(
                    gateway.api() + "/api/console/stations/orders/messages",
                    "{\"text\":\"m\"}",
                    "Authorization",
                    token);
        }
        gateway.brokers.group("orders", "billing");
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(chat.notices()).anySatisfy(notice -> {
                    assertThat(notice.kind()).isEqualTo(NoticeKind.LAG);
                    assertThat(notice.text()).startsWith("Group billing is 5 messages behind in orders");
                }));
        Instant now = Instant.now();
        gateway.metadata
                .deadLetters()
                .add(new NewDeadLetter(
                        "orders",
                        1,
                        7,
                        1,
                        DeadLetter.Kind.POISON,
                        "billing",
                        "",
                        2,
                        "shop",
                        Map.of(),
                        new byte[0],
                        now,
                        now));
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(chat.notices())
                        .extracting(Notice::text)
                        .contains("1 new dead letter in orders, group billing: max deliveries reached"));
    }

    @Test
    void aHeaderIsSentButNeverReturnedStoredInClearOrAudited() {
        assertThat(add(",\"headers\":{\"X-Api-Key\":\"k3y-of-the-pager\"}").headerNames())
                .containsExactly("X-Api-Key");
        ask("POST", "", "{\"name\":\"team chat\",\"kinds\":[\"nodes\"]}");
        chat.answer = "unknown key k3y-of-the-pager";
        String tried = ask("POST", "/team%20chat/test", "").body();
        assertThat(chat.headers.get("X-Api-Key")).containsExactly("k3y-of-the-pager");
        assertThat(List.of(
                        tried,
                        ask("GET", "", "").body(),
                        gateway.metadata
                                .settings()
                                .get("notification.team chat")
                                .orElseThrow(),
                        RunningGateway.get(gateway.api() + "/api/console/activity", "Authorization", token)
                                .body()))
                .noneMatch(text -> text.contains("k3y"));
        assertThat(add(",\"headers\":{}").headerNames()).isEmpty();
    }
}
