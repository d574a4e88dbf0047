package dev.stationmaster.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final long NOW = 1_800_000_000_000L;

    private final Backlog backlog = new Backlog(Backlog.Kept.NOTHING);

    private static Notice letter(String cause) {
        return Notices.letters(NoticeKind.DEAD_LETTERS, "orders", "billing", 1, cause, cause, NOW);
    }

    private static Notice node(int node, boolean isBack) {
        return problem("node-down", "Node " + node + (isBack ? " is back" : " is away"), isBack, node);
    }

    private static Notice problem(String kind, String text, boolean over, int node) {
        Notice.Problem problem = new Notice.Problem(kind, kind.equals("node-down") ? "node-" + node : "r1-" + node);
        return new Notice(NoticeKind.NODES, text, over, NOW, null, null, node, null, null, null, null, problem);
    }

    @Test
    void aLossIsNeitherCanceledByItsEndNorDroppedWithTheOthers() {
        backlog.add(problem("recreated-streams", "orders is empty", false, 3));
        backlog.add(problem("recreated-streams", "Cleared", true, 3));
        backlog.add(node(3, false));

        assertThat(backlog.clear()).isOne();
        assertThat(told(NOW, NOW + 5_000)).containsExactly(NOW + " orders is empty");
    }

    @Test
    void aLossThatTheReceiverRejectsDoesNotHoldUpTheOthers() {
        backlog.add(problem("recreated-streams", "orders is empty", false, 3));
        backlog.add(node(3, false));

        backlog.giveBack(backlog.take(NOW).orElseThrow());

        assertThat(backlog.take(NOW + 1_000)).contains(node(3, false));
        assertThat(backlog.size()).isOne();
    }

    /// What is told until `toMillis` by somebody who asks ten times a second.
    private List<String> told(long fromMillis, long toMillis) {
        List<String> texts = new ArrayList<>();
        for (long at = fromMillis; at < toMillis; at += 100) {
            long millis = at;
            backlog.take(NOW + at).ifPresent(notice -> texts.add(millis + " " + notice.text()));
        }
        return texts;
    }

    @Test
    void oneCauseIsToldOnceAMinuteWithHowManyThereWere() {
        for (int i = 0; i < 10_000; i++) {
            backlog.add(letter("card unknown"));
        }
        assertThat(told(0, 1_000)).containsExactly("0 10000 new dead letters in orders, group billing: card unknown");
        for (int i = 0; i < 50; i++) {
            backlog.add(letter("card unknown"));
        }
        assertThat(told(1_000, 180_000))
                .containsExactly("60000 50 new dead letters in orders, group billing: card unknown");
    }

    @Test
    void reportsOfSeparateDeletionsDoNotReplaceEachOther() {
        for (String text : List.of("first", "second")) {
            backlog.add(Notices.unread(
                    new EventView(1, NOW, EventKind.UNREAD_REMOVED, text, EventView.About.station("orders"), null)));
        }

        assertThat(told(0, 1_000)).containsExactly("0 first. second");
    }

    @Test
    void anotherCauseWaitsASecondAtMost() {
        backlog.add(letter("a"));
        backlog.add(letter("b"));
        backlog.add(node(3, false));
        assertThat(told(0, 10_000))
                .containsExactly(
                        "0 1 new dead letter in orders, group billing: a",
                        "1000 1 new dead letter in orders, group billing: b",
                        "2000 Node 3 is away");
    }

    @Test
    void whoWasNotToldOfALossIsNotToldOfItsEnd() {
        backlog.add(node(3, false));
        backlog.add(node(3, true));
        assertThat(backlog.size()).isZero();
        backlog.add(node(3, false));
        assertThat(told(0, 1_000)).containsExactly("0 Node 3 is away");
        backlog.add(node(3, true));
        backlog.add(node(3, false));
        backlog.add(node(3, true));
        assertThat(told(1_000, 180_000)).containsExactly("1000 Node 3 is back");
    }

    @Test
    void manyCausesBecomeOneNoticeInsteadOfAQueue() {
        for (int i = 0; i < 5_000; i++) {
            backlog.add(letter("cause " + (char) ('a' + i % 26) + (char) ('a' + i / 26 % 26)));
        }
        assertThat(backlog.size()).isEqualTo(Backlog.WAITING_MAX + 1);
        long sum = 0;
        for (Optional<Notice> notice = backlog.take(NOW); notice.isPresent(); ) {
            sum += notice.get().count();
            notice = backlog.take(NOW + 1_000 * (Backlog.WAITING_MAX + 1 - backlog.size()));
        }
        assertThat(sum).isEqualTo(5_000);
    }

    @Test
    void whatDidNotArriveGoesFirstWithWhatCameSince() {
        backlog.add(letter("a"));
        Notice lost = backlog.take(NOW).orElseThrow();
        backlog.add(letter("b"));
        backlog.add(letter("a"));
        backlog.giveBack(lost);
        assertThat(told(1_000, 1_100)).containsExactly("1000 2 new dead letters in orders, group billing: a");
    }

    @Test
    void theNextGatewayKeepsTheMinuteAndWhatWaits() {
        backlog.add(letter("a"));
        assertThat(backlog.take(NOW)).isPresent();
        backlog.add(letter("a"));
        Backlog next = new Backlog(backlog.kept(Optional.empty()));
        assertThat(next.take(NOW + 59_000)).isEmpty();
        assertThat(next.take(NOW + 60_000)).isPresent();
    }

    @Test
    void aClockThatWasSetBackHoldsUpNothing() {
        backlog.add(letter("a"));
        assertThat(backlog.take(NOW)).isPresent();
        backlog.add(letter("a"));
        assertThat(backlog.take(NOW - 3_600_000)).isPresent();
    }

    @Test
    void numbersAndIdsMakeNoOtherCause() {
        assertThat(Causes.of("order 4711 of c-93af: amount must be a number"))
                .isEqualTo("order … of …: amount must be a number");
        assertThat(Causes.of("x$1 " + "y".repeat(5_000))).startsWith("x$… y").hasSizeLessThanOrEqualTo(200);
    }
}
