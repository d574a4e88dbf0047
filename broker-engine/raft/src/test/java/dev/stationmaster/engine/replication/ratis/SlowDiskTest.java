package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlowDiskTest {
    private static final int TICKS = 8;

    private final DiskWatch disk = new DiskWatch(Duration.ofMillis(600));

    @Test
    void aLeaderResignsOnlyIfTheOtherDisksWork() {
        for (int i = 0; i < 3 * TICKS; i++) {
            assertThat(disk.tick(OptionalLong.of(5), 4, false)).isFalse();
        }
        assertThat(disk.problem().orElseThrow().text()).contains("6 s");

        assertThat(IntStream.range(0, 4).mapToObj(_ -> disk.tick(OptionalLong.of(5), 4, true)))
                .containsExactly(false, false, false, true);
    }

    @Test
    void aBusyDiskThatMakesProgressIsNotStalled() {
        for (int index = 0; index < 3 * TICKS; index++) {
            assertThat(disk.tick(OptionalLong.of(index), 0, true)).isFalse();
        }
        assertThat(disk.problem()).isEmpty();
    }

    @Test
    void aVoteThatHangsIsAStall() throws IOException {
        disk.watch(() -> IntStream.range(0, TICKS).forEach(_ -> disk.tick(OptionalLong.empty(), 0, false)));
        assertThat(disk.isStalled()).isTrue();

        disk.tick(OptionalLong.empty(), 0, false);
        assertThat(disk.isStalled()).isFalse();
    }

    @Test
    void repeatedSlowVotesWithoutALeaderRaiseTheElectionTimeout() {
        ElectionBackoff backoff = new ElectionBackoff();
        List<String> reopened = new ArrayList<>();
        ElectionBackoff.Votes votes = backoff.new Votes(Duration.ofMillis(300), reopened::add);
        Duration slow = Duration.ofMillis(700);

        List.of(slow, slow, Duration.ofMillis(5), slow, slow).forEach(votes::onStored);
        votes.onEntryCommitted();
        List.of(slow, slow).forEach(votes::onStored);
        assertThat(reopened).isEmpty();

        votes.onStored(slow);
        assertThat(reopened).singleElement().asString().endsWith("from 300 to 2800 ms");
        assertThat(backoff.minimum()).hasMillis(2800);
    }
}
