package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ActivityTest {
    private long nanos;
    private final Activity activity = new Activity(() -> nanos);

    private static Sample sample(long messages, int leader, List<Integer> missing) {
        var member = new ClusterReply.Member(1, 0, "leader", true, null);
        var group = new ClusterReply.Group("meta", leader, 1, List.of(member), 1, true, null);
        var cluster = new ClusterReply("c", 1, leader, "always", List.of(), List.of(group), missing);
        var stream = new GroupStats.Stream("s", messages, 0, 1, messages, messages, null, List.of());
        return new Sample(1, 1, Optional.of(cluster), Optional.of(List.of()), Map.of("s", stream), Map.of(), List.of());
    }

    private boolean isIdleAfter(Sample first, Sample second) {
        activity.onSample(first);
        nanos += Activity.IDLE_AFTER.toNanos();
        activity.onSample(second);
        return activity.isIdle();
    }

    @Test
    void anUnchangedClusterIsIdleUntilItIsViewed() {
        assertThat(isIdleAfter(sample(1, 1, List.of()), sample(1, 1, List.of())))
                .isTrue();

        activity.onViewed();

        assertThat(activity.isIdle()).isFalse();
    }

    @Test
    void aNewMessageEndsIdleness() {
        assertThat(isIdleAfter(sample(1, 1, List.of()), sample(2, 1, List.of())))
                .isFalse();
    }

    @Test
    void aClusterWithAFaultIsNeverIdle() {
        for (Sample faulty : List.of(Sample.NONE, sample(1, 0, List.of()), sample(1, 1, List.of(2)))) {
            assertThat(isIdleAfter(faulty, faulty)).isFalse();
        }
    }
}
