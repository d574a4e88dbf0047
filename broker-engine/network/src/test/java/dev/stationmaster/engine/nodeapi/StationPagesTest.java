package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.stationapi.StationWorld;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StationPagesTest {
    private static StationRef named(String name) {
        StationRef.Settings settings =
                new StationRef.Settings("messages", 5, "file", 1, 0, 1, true, true, "", false, "", false);
        StreamRef stream = new StreamRef(1, name, List.of(name), new GroupId("r1-1"), 1, "", 0);
        return new StationRef(1, name, settings, List.of(stream), "", 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void pagesLeadThroughTheStationsAndThenTheStreams(int limit) {
        try (StationWorld world = new StationWorld()) {
            List.of("a", "t", "z").forEach(name -> world.stations.put(name, named(name)));
            List.of("A", "a").forEach(name -> world.plainStreams.put(name, named(name)));
            List<String> names = new ArrayList<>();
            String after = null;
            do {
                StationsReply page = StationPages.page(world, new StationsRequest(null, after, limit, true));
                page.stations().forEach(station -> names.add(station.name()));
                after = page.next();
            } while (after != null);
            assertThat(names).containsExactly("a", "t", "z", "stream:A", "stream:a");
            assertThat(StationPages.page(world, new StationsRequest(null, null, 10, null))
                            .stations())
                    .hasSize(3);
            StationsReply.Station one = StationPages.page(world, StationsRequest.one("stream:A"))
                    .stations()
                    .getFirst();
            assertThat(one.internalName()).isEqualTo("A");
            assertThat(one.partitions().getFirst().partition()).isEqualTo(1);
        }
    }
}
