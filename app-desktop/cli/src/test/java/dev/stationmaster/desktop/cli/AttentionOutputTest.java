package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.UnreadExpiry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AttentionOutputTest {
    private static final long NOW = 1_772_460_180_000L;

    @Test
    void eachProblemHasItsEvidenceAndACommandThatKeepsAllMessages() {
        Diagnosis noMember = Diagnosis.of(Diagnosis.Kind.NO_MEMBER);
        List<Item> items = List.of(
                item(AttentionView.EXPIRING_BACKLOG)
                        .group("archive")
                        .diagnosis(noMember.withExpiry(new UnreadExpiry(40, NOW + 240_000, "message_age_sec", 3600)))
                        .build(),
                item(AttentionView.SCHEMA_REJECTIONS)
                        .schema("order")
                        .client("shop")
                        .build(),
                item(AttentionView.STUCK_GROUP)
                        .group("billing")
                        .diagnosis(noMember)
                        .build(),
                item(AttentionView.STUCK_GROUP)
                        .group("mailer")
                        .diagnosis(Diagnosis.of(Diagnosis.Kind.PAUSED))
                        .build(),
                item(AttentionView.DEAD_LETTERS).reason("timeout").build(),
                item(AttentionView.SINGLE_REPLICA)
                        .stations(List.of("clicks"))
                        .nodes(List.of(2))
                        .build(),
                item("from-a-later-release").build());

        assertThat(lines(new AttentionView(items, Map.of(AttentionView.STUCK_GROUP, 298), List.of())))
                .containsExactly(
                        "Needs attention (305):",
                        "warning Group archive on orders is about to lose unread messages",
                        "40 unread messages start to expire in 4 min. Status: no members.",
                        "stationmaster station edit orders --retention=age=7d",
                        "warning Schema order rejected 40 messages for orders",
                        "Most recently 3 s ago, from producer shop.",
                        "stationmaster schema show order",
                        "warning Group billing on orders is stuck",
                        "Lag of 40 messages: no members.",
                        "stationmaster group info billing --station=orders",
                        "warning Group mailer on orders is stuck",
                        "Lag of 40 messages: paused.",
                        "stationmaster group resume mailer --station=orders",
                        "warning 298 more groups are stuck",
                        "warning 40 dead letters in orders",
                        "Most recently 3 s ago: timeout",
                        "stationmaster dls ls --station=orders --causes",
                        "warning The failure of one node can stop 40 stations",
                        "Only one replica, on node 2: clicks and 39 more.",
                        "stationmaster scale --nodes=5 --raise-replicas",
                        "warning Words of the gateway.");
    }

    @Test
    void anIncompleteCheckDoesNotClaimThatThereAreNoProblems() {
        assertThat(lines(new AttentionView(List.of(), Map.of(), List.of(AttentionView.CHECK_GROUPS))))
                .containsExactly("Could not fully check: consumer groups.");
    }

    private static Item.Builder item(String kind) {
        return Item.builder(kind, AttentionView.WARNING, "Words of the gateway.")
                .station("orders")
                .count(40)
                .latestMillis(NOW - 3_000);
    }

    private static List<String> lines(AttentionView view) {
        return new AttentionOutput(new Remote(), 5)
                .lines(view, NOW).stream()
                        .map(line -> line.replaceAll("[ \u00a0]+", " ").strip())
                        .toList();
    }
}
