package dev.stationmaster.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.contract.NotificationRequest;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookTest {
    private static final Notice NOTICE =
            Notices.letters(NoticeKind.DEAD_LETTERS, "orders", "billing", 1, "a", "<!channel> & @all", 7);

    private ChatServer chat;
    private Webhook webhook;

    @BeforeEach
    void start() throws IOException {
        chat = new ChatServer();
        webhook = new Webhook(Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() {
        webhook.close();
        chat.close();
    }

    private static Target target(String address, String form) {
        return Target.of(
                new NotificationRequest("chat", address, form, null, null, null, "http://far:9000/"), Optional.empty());
    }

    private Webhook.Answer send(String address) throws InterruptedException {
        return webhook.send(target(address, "json"), NOTICE);
    }

    @Test
    void aNoticeArrivesInBothForms() throws InterruptedException {
        Target json = target(chat.url("/x"), "json");
        Webhook.Answer answer = webhook.send(json, json.linked(NOTICE));
        assertThat(answer.isTaken()).isTrue();
        assertThat(answer.text()).isEqualTo("ok");
        assertThat(chat.notices().getFirst())
                .isEqualTo(NOTICE.withLink("http://far:9000/dead-letters?station=orders")
                        .withText("1 new dead letter in orders, group billing: <\u200b!channel> & @\u200ball"));
        Target slack = target(chat.url("/x"), "slack");
        webhook.send(slack, slack.linked(NOTICE));
        assertThat(Json.mapper().readTree(chat.bodies.getLast()).path("text").asString())
                .isEqualTo("1 new dead letter in orders, group billing: `&lt;!channel&gt; &amp; @\u200ball`"
                        + "\nhttp://far:9000/dead-letters?station=orders");
    }

    @Test
    void whatIsNoSuccessIsToldWithoutTheSecretOfTheAddress() throws InterruptedException {
        chat.status = 404;
        chat.answer = "Cannot POST /services/T0SECRET/x?key=hidden99";
        Webhook.Answer refused = send(chat.url("/services/T0SECRET/x?key=hidden99"));
        assertThat(refused.isTaken()).isFalse();
        assertThat(refused.text()).isEqualTo("Cannot POST /…/…/x?key=…");
        assertThat(refused.problem()).isEqualTo("HTTP 404");
        int free = TestPorts.next();
        assertThat(send("http://127.0.0.1:" + free + "/T0SECRET").text())
                .isEqualTo("failed to connect to 127.0.0.1:" + free);
    }

    @Test
    void anUnknownHostIsNamed() throws InterruptedException {
        assertThat(send("http://nobody.invalid/T0SECRET").text()).isEqualTo("unknown host nobody.invalid");
    }

    @Test
    void redirectsAreNotFollowed() throws InterruptedException {
        chat.status = 307;
        assertThat(send(chat.url("/")).problem()).isEqualTo("HTTP 307 (redirects are not followed)");
        assertThat(chat.bodies).hasSize(1);
    }

    @Test
    void whoHangsIsLeftAfterAWhile() throws InterruptedException {
        chat.isHanging = true;
        try (Webhook impatient = new Webhook(Duration.ofSeconds(1))) {
            Webhook.Answer answer = impatient.send(target(chat.url("/"), "json"), NOTICE);
            assertThat(answer.isTaken()).isFalse();
            assertThat(answer.text()).startsWith("request timed out");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://169.254.169.254/latest",
                "http://169.254.0.1/",
                "http://[::ffff:169.254.169.254]/",
                "http://[fd00:ec2::254]/",
                "http://[fd00:0ec2:0:0:0:0:0:0254]:80/"
            })
    void cloudMetadataAddressesAreBlocked(String address) {
        // Calls only the check, so that no request leaves the machine even if it is broken.
        assertThatThrownBy(() -> Webhook.checkPlace(URI.create(address).getHost()))
                .hasMessageContaining("cloud metadata addresses are blocked");
    }

    @Test
    void neighboursOfThoseAddressesAreFine() throws UnknownHostException {
        Webhook.checkPlace("169.253.1.1");
        Webhook.checkPlace("[fd00:ec2::255]");
        Webhook.checkPlace("127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ftp://a/b",
                "hooks.slack.com/x",
                "http://",
                "http://u:p@ss@a/",
                "http://a b/",
                "http:///x",
                "http://a:99999/"
            })
    void anAddressThatCannotBeUsedIsRefusedAndNotRepeated(String address) {
        assertThatThrownBy(() -> target(address, "json"))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("expected: http://host/…")
                .hasMessageNotContaining("u:p");
    }

    @Test
    void wordsAndNumbersThatMakeNoSenseAreNamed() {
        NotificationRequest kinds =
                new NotificationRequest("a", "http://a/", null, List.of("lag", "test"), null, null, null);
        assertThatThrownBy(() -> Target.of(kinds, Optional.empty()))
                .hasMessage(
                        "Field 'kinds' contains the unknown value 'test' (expected: dead-letters, refused, lag, unread, nodes, majority)");
        NotificationRequest seconds = new NotificationRequest("a", "http://a/", null, null, null, 0L, null);
        assertThatThrownBy(() -> Target.of(seconds, Optional.empty()))
                .hasMessage("lagSeconds is 0 (expected: an integer between 1 and 86400)");
        assertThatThrownBy(() -> target("http://a/", "xml"))
                .hasMessage("Field 'form' is 'xml' (expected: json or slack)");
    }

    @Test
    void slackGetsItsOwnFormUnasked() {
        assertThat(target("https://hooks.slack.com/services/T0/B0", null).form())
                .isEqualTo(Target.Form.SLACK);
        assertThat(target("https://example.com/", null).form()).isEqualTo(Target.Form.JSON);
    }

    @Test
    void aChangeKeepsWhatItDoesNotName() {
        Target before = target("https://hooks.slack.com/services/T0/B0", "slack");
        Target after = Target.of(
                new NotificationRequest("chat", null, null, List.of("nodes"), 5L, null, null), Optional.of(before));
        assertThat(after.endpoint()).isEqualTo(before.endpoint());
        assertThat(after.form()).isEqualTo(before.form());
        assertThat(after.kinds()).containsExactly(NoticeKind.NODES);
        assertThat(after.lagMessages()).isEqualTo(5);
        assertThat(after).hasToString("chat at https://hooks.slack.com/…");
    }
}
