package dev.stationmaster.engine.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.engine.contract.RejectionsReply;
import dev.stationmaster.engine.contract.RejectionsReply.Station;
import org.junit.jupiter.api.Test;

class RecentRejectionsTest {
    private static final long WINDOW = RejectionsReply.WINDOW.toNanos();

    private long now;
    private final RecentRejections rejections = new RecentRejections(() -> now);

    @Test
    void aStationIsListedUntilAWholeWindowPassesWithoutARejection() {
        rejections.count("payments", "shop");
        rejections.count("orders", "shop");
        now += WINDOW - 1;
        rejections.count("payments", "checkout");
        now += 1;

        assertThat(rejections.list())
                .extracting(Station::name, Station::count, Station::producer)
                .containsExactly(tuple("payments", 2L, "checkout"));

        now += WINDOW;
        rejections.count("payments", "checkout");
        assertThat(rejections.list()).extracting(Station::count).containsExactly(1L);
    }

    @Test
    void theCountsOfNodesAddUpAndTheLatestProducerIsNamed() {
        assertThat(new Station("payments", 2, 20, "checkout").merge(new Station("payments", 3, 10, "shop")))
                .isEqualTo(new Station("payments", 5, 20, "checkout"));
    }
}
