package dev.stationmaster.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

class ChatTextTest {
    private static JsonNode body(Target.Form form, String group, String reason) {
        Notice notice = Notices.letters(NoticeKind.DEAD_LETTERS, "orders", group, 2, Causes.of(reason), reason, 1);
        return Json.mapper().readTree(Webhook.body(form, notice));
    }

    @ParameterizedTest
    @EnumSource
    void neitherAReasonNorAGroupMentionsOrLinks(Target.Form form) {
        String reason =
                "@here <@U42> <https://a.example|pay> ![x](//b.example/i.png) WWW.c.example\n# Title\u001b\u202e";
        assertThat(body(form, "[g](d.example)@all", reason).path("text").asString())
                .doesNotContain("@here", "@all", "<@", "<h", "](", "://", "WWW.", "\n", "\u001b", "\u202e")
                .contains("Title");
    }

    @Test
    void aReasonCannotLeaveItsCodeSpan() {
        assertThat(body(Target.Form.SLACK, "g`", "a` *7* `b").path("text").asString())
                .isEqualTo("2 new dead letters in orders, group g': `a' *…* 'b`. Latest: `a' *7* 'b`");
    }

    @Test
    void theTextNamesAQueueInsteadOfItsStation() {
        Notice notice = Notices.letters(NoticeKind.DEAD_LETTERS, "paid-1f", "amqp", 1, "rejected", "rejected", 1);

        Notice labeled = Notices.labeled(notice, _ -> "Paid $1");

        assertThat(Notices.markdown(labeled)).isEqualTo("1 new dead letter in Paid $1, group amqp: `rejected`");
        assertThat(labeled.station()).isEqualTo("paid-1f");
    }

    @Test
    void theJsonFormKeepsTheReasonUnchanged() {
        assertThat(body(Target.Form.JSON, "g", "@all\nhttps://a.example")
                        .path("reason")
                        .asString())
                .isEqualTo("@all\nhttps://a.example");
    }

    @Test
    void textIsNeverCutInsideACharacter() {
        assertThat(Causes.of("-".repeat(199) + "🚂 late")).isEqualTo("-".repeat(199));
        assertThat(ChatText.inert("🚂 \ud83d")).isEqualTo("🚂 \ufffd");
    }
}
