package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.delivery.FakeGroup;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderRightTest {
    private static final int SLOW_MILLIS = 80;

    private final FakeGroup loop = new FakeGroup();
    private final ArrayDeque<Consumer<Boolean>> confirmations = new ArrayDeque<>();
    private final LeaderRight right = new LeaderRight(loop, confirmations::add, loop::ticker, false);
    private final List<String> served = new ArrayList<>();

    @BeforeEach
    void lead() {
        right.onLeaderReady();
    }

    @Test
    void aFastConfirmationServesAllCallers() {
        call("before");
        call("during");
        respond(1, true);

        assertThat(served).containsExactly("before", "during");
        assertThat(right.mayServe(() -> {})).isTrue();
    }

    @Test
    void aSlowConfirmationServesOnlyCallersFromBeforeItsStart() {
        call("before");
        call("during");

        respond(SLOW_MILLIS, true);
        assertThat(served).containsExactly("before");

        respond(SLOW_MILLIS, true);
        assertThat(served).containsExactly("before", "during");
        assertThat(right.mayServe(() -> {})).isFalse();
    }

    @Test
    void aFailedConfirmationServesNobodyAndIsRetried() {
        call("first");

        respond(1, false);
        assertThat(served).isEmpty();

        loop.advance(20);
        respond(SLOW_MILLIS, true);
        assertThat(served).containsExactly("first");
    }

    @Test
    void aConfirmationFromAnEarlierLeadershipServesNobody() {
        call("old");
        right.onLeaderLost();
        right.onLeaderReady();
        call("new");

        respond(1, true);
        assertThat(served).isEmpty();

        respond(1, true);
        assertThat(served).containsExactly("new");
    }

    private void call(String name) {
        assertThat(right.mayServe(() -> served.add(name))).isFalse();
    }

    private void respond(int afterMillis, boolean isLeader) {
        loop.advance(afterMillis);
        confirmations.remove().accept(isLeader);
        loop.run();
    }
}
