package dev.stationmaster.desktop.feature.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.JourneyChart.Stop;
import dev.stationmaster.desktop.ordering.JourneyStory;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.gateway.contract.JourneyView.Step;
import dev.stationmaster.gateway.contract.JourneyView.What;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ResendAttemptsView.Attempt;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JourneyStoryTest {
    private static JourneyStory story(JourneyView view) {
        return new JourneyStory("orders", view, "");
    }

    @Test
    void aFailedResendIsToldWithItsUserAndEdit() {
        MessagesView.Message message = new MessagesView.Message(1, 7, 1_000, "", 9, List.of(), "", false, List.of());
        Step dead = new Step(What.DEAD_LETTER, 2_000, "b-1", 1, 1, "no amount");
        JourneyView view = new JourneyView(
                        message, 1, 500L, List.of(new JourneyView.Line("amqp", 1, "dead", List.of(dead))))
                .toBuilder()
                        .resends(List.of(new Attempt(1L, 3_000, "ann", List.of("a->b"), List.of("amqp"), "failed", "")))
                        .build();

        assertThat(story(view).summary().orElseThrow().text())
                .startsWith("Dead letter in orders consumer")
                .endsWith("no amount. Resent by ann with a->b: failed again.");
        assertThat(story(view).rows().getLast().what()).isEqualTo("resent");
    }

    private static JourneyStory story(String state, Step... steps) {
        MessagesView.Message message =
                new MessagesView.Message(1, 7, 1_000, "shop", 9, List.of(), "", false, List.of());
        return story(new JourneyView(
                message, 1, 500L, List.of(new JourneyView.Line("billing", 2, state, List.of(steps), 7))));
    }

    @Test
    void anExpiredAckWaitIsAStepOfItsOwn() {
        JourneyStory story = story(
                "settled",
                new Step(What.DELIVERED, 1_002, "b-2", 1, 1),
                new Step(What.DELIVERED, 31_002, "b-1", 2, 1),
                new Step(What.ACKED, 31_090, "b-1", 2, 1));
        assertThat(JourneyLines.of(story).getFirst().stops())
                .extracting(Stop::above)
                .containsExactly("to b-2", "no ack", "to b-1", "acknowledged");
        assertThat(story.summary().orElseThrow().text())
                .isEqualTo("Redelivered in billing: delivery 2 went to b-1 after 30 s, behind 7 newer messages.");
        assertThat(story.coverage()).isEqualTo("All deliveries of this message were recorded.");
    }

    @ParameterizedTest
    @CsvSource({
        "age, retention age",
        "size, limit",
        "ttl, TTL",
        "purge, purged",
        "delete, deleted",
        "consumed, no group"
    })
    void aRemovedMessageSaysWhyItWent(String cause, String words) {
        MessagesView.Message message = new MessagesView.Message(1, 7, 0, "", 0, List.of(), "", true, List.of());
        JourneyStory story = story(new JourneyView(message, 1, 500L, List.of(), true, cause));
        assertThat(story.summary().orElseThrow().text()).contains(words);
        assertThat(story.coverage()).isEqualTo("No delivery of it is on record.");
    }

    @Test
    void eachOutcomeIsNamedWithTheWorstFirst() {
        List<MessagesView.Delivery> deliveries = List.of(
                new MessagesView.Delivery("billing", "settled", "resent"),
                new MessagesView.Delivery("shipping", "settled", "skipped"));
        List<Step> steps =
                List.of(new Step(What.DELIVERED, 2_000, "b-1", 1, 1), new Step(What.GIVEN_UP, 2_005, "b-1", 1, 1));
        JourneyStory story = story(new JourneyView(
                new MessagesView.Message(1, 7, 1_000, "shop", 9, List.of(), "", false, deliveries),
                1,
                500L,
                List.of(
                        new JourneyView.Line("billing", 0, "settled", steps),
                        new JourneyView.Line("shipping", 0, "settled", List.of()))));

        JourneyStory.Summary summary = story.summary().orElseThrow();
        assertThat(summary.badge()).isEqualTo("skipped by a reset");
        assertThat(summary.text()).isEqualTo("shipping: skipped by a reset. billing: resent and acknowledged.");
        assertThat(story.coverage()).isEqualTo("No delivery to shipping is on record.");
    }

    @Test
    void aDeadLetterNamesMemberAndReasonAndMissingDeliveriesAreReported() {
        JourneyStory story = story(
                "dead",
                new Step(What.DELIVERED, 2_000, "b-1", 3, 1),
                new Step(What.DEAD_LETTER, 2_005, "b-1", 3, 0, "card declined"));
        assertThat(story.summary().orElseThrow().text())
                .isEqualTo("Dead letter in billing after delivery 3 to b-1. Reason: card declined");
        assertThat(story.rows().getLast().how()).isEqualTo("delivery 3, b-1: card declined");
        assertThat(story.coverage()).startsWith("Some deliveries were not recorded");
    }
}
