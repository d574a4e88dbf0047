package dev.stationmaster.gateway.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.stationmaster.engine.contract.ConsumerDetails;
import dev.stationmaster.gateway.contract.GroupView;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadersTest {
    private static final long NOW = 1_800_000_000_000L;

    @Test
    void aNatsClientIsDisconnectedOnceItStopsPulling() {
        Readers readers = new Readers(List.of());
        readers.add(natsClient(1, "gone", NOW - 60_000));
        readers.add(natsClient(2, "pull", NOW - 1_000));
        readers.add(natsClient(3, "push", null));

        assertThat(readers.members(NOW))
                .extracting(GroupView.Member::names, GroupView.Member::active)
                .containsExactly(tuple("pull", true), tuple("push", true), tuple("gone", false));
    }

    private static ConsumerDetails.Reader natsClient(long id, String name, Long lastPullMillis) {
        return new ConsumerDetails.Reader(1, id, "", name, "go", 0, 1, 1, lastPullMillis, NOW - 60_000, 5.0);
    }
}
