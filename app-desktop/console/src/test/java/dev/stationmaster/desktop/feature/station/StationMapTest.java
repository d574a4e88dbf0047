package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.RailwayPlan;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.StationView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StationMapTest {
    private final StationView view = new PreviewLink().station("orders");
    private final RailwayPlan plan = StationMap.plan(view, PreviewLink.NOW);

    @Test
    void everyProducerPartitionAndGroupIsOnTheMap() {
        assertThat(plan.producers()).extracting(RailwayPlan.Producer::name).containsExactly("checkout", "import");
        assertThat(plan.platforms()).extracting(RailwayPlan.Platform::partition).containsExactly(1, 2, 3);
        assertThat(plan.groups()).extracting(RailwayPlan.Group::name).containsExactly("billing", "mailer", "audit");
    }

    @Test
    void aGroupWhoseBacklogIsAboutToExpireIsMarked() {
        assertThat(plan.groups().getLast().toString()).contains(Figures.count(37_200) + " expire in 12 min");
    }

    @Test
    void aProducerThatPublishesNothingIsIdleHoweverMuchTheOthersPublish() {
        assertThat(plan.producers()).extracting(RailwayPlan.Producer::flow).containsExactly("620 / s", "idle 3 h");
        assertThat(plan.producers().getFirst().partitions()).containsEntry(3, 214.0);
        assertThat(plan.producers().getLast().partitions()).isEmpty();
    }

    @Test
    void aProducerWhoseMessagesAreRejectedIsNotIdle() {
        long now = PreviewLink.NOW;
        StationView.Producer shop =
                new StationView.Producer("shop", 1, "node.js", "", 0.0, Map.of(), true, now, 10.0, now);

        assertThat(StationMap.flow(shop, now)).isEqualTo("0 / s");
        assertThat(StationMap.rejected(List.of(shop), now)).isEqualTo("10 rejected / s");
        assertThat(StationMap.rejected(view.producers(), now)).isEmpty();
    }

    @Test
    void anOccasionalRejectionIsShownForAMinute() {
        long now = PreviewLink.NOW;
        List<StationView.Producer> shop =
                List.of(new StationView.Producer("shop", 1, "go", "", 5.0, Map.of(1, 5.0), true, now, 0.0, now));

        assertThat(StationMap.rejected(shop, now + 20_000)).isEqualTo("rejected 20 s ago");
        assertThat(StationMap.rejected(shop, now + 60_000)).isEmpty();
    }

    @Test
    void anEmptyPartitionHasNoRangeOfSequences() {
        List<StationView.Partition> partitions = List.of(
                new StationView.Partition(1, 1, 1, 1, false, 82L, 81L, 0L, 0L, 0.0, List.of()),
                new StationView.Partition(2, 1, 1, 1, false, 0L, 0L, 0L, 0L, 0.0, List.of()),
                new StationView.Partition(3, 1, 1, 1, false, 81L, 81L, 1L, 9L, 0.0, List.of()),
                new StationView.Partition(4, 0, 1, 0, false, null, null, null, null, null, List.of()));
        StationView station = new StationView(
                view.settings(), List.of(), partitions, List.of(), null, List.of(), view.history(), 0, List.of());

        assertThat(StationMap.plan(station, PreviewLink.NOW).platforms())
                .extracting(RailwayPlan.Platform::isEmpty)
                .containsExactly(true, true, false, false);
        assertThat(StationTable.facts(station, PreviewLink.NOW).rows().subList(1, 5))
                .extracting(row -> (row.get(3) + " " + row.get(4)).strip())
                .containsExactly("empty", "empty", "first 81 last 81", "first – last –");
    }

    @Test
    void whatNobodyTellsIsUnknownAndNotNothing() {
        StationView.Partition silent =
                new StationView.Partition(1, 0, 3, 1, false, null, null, null, null, null, java.util.List.of());
        StationView unknown = new StationView(
                view.settings(),
                java.util.List.of(),
                java.util.List.of(silent),
                java.util.List.of(),
                null,
                java.util.List.of(),
                view.history(),
                0,
                java.util.List.of("r3-1"));
        RailwayPlan plan = StationMap.plan(unknown, PreviewLink.NOW);
        assertThat(plan.noGroups()).isEqualTo("unknown");
        assertThat(plan.noProducers()).isEqualTo("unknown");
        assertThat(plan.platforms().getFirst().lastSequence()).isNull();
        assertThat(StationMap.inbound(unknown)).isNull();
        assertThat(StationMap.outbound(unknown)).isNull();
        assertThat(StationMap.summary(unknown)).contains("– messages per second");
    }

    @Test
    void aGroupThatNobodyReadsForIsWarnedOf() {
        assertThat(plan.groups()).extracting(RailwayPlan.Group::warned).containsExactly(false, false, true);
        assertThat(StationMap.trend(view.groups().get(2))).isEqualTo("no members");
        assertThat(plan.groups().get(2).line()).isEqualTo(Figures.count(37_200) + " expire in 12 min");
    }

    @Test
    void platformTellsWhereEachGroupStands() {
        assertThat(plan.platforms().getFirst().ticks())
                .contains(new RailwayPlan.Tick(0, 12_270, 12_360, 206.0), new RailwayPlan.Tick(2, 4_790, 4_790, 0.0));
    }

    @Test
    void missingCopyMakesAPlatformUnsound() {
        StationView.Partition whole = view.partitions().getFirst();
        StationView.Partition hurt = new StationView.Partition(
                1,
                2,
                3,
                2,
                false,
                whole.firstSeq(),
                whole.lastSeq(),
                whole.messages(),
                whole.bytes(),
                null,
                whole.groups());
        StationView wounded = new StationView(
                view.settings(),
                view.producers(),
                java.util.List.of(hurt),
                view.groups(),
                0L,
                java.util.List.of(),
                view.history(),
                0,
                java.util.List.of());
        RailwayPlan.Platform platform =
                StationMap.plan(wounded, PreviewLink.NOW).platforms().getFirst();
        assertThat(platform.sound()).isFalse();
        assertThat(platform.copies()).isEqualTo("2 of 3 replicas");
    }

    @Test
    void summarySaysTheSameInOneSentence() {
        assertThat(StationMap.summary(view))
                .contains(
                        "orders",
                        "643 messages per second",
                        "3 partitions",
                        "group billing has a lag of 42 with 3 members");
    }

    @Test
    void tableHoldsTheSameFigures() {
        assertThat(StationTable.lines(view, PreviewLink.NOW)).hasSize(9).anySatisfy(line -> {
            assertThat(line.name()).isEqualTo("billing");
            assertThat(line.first()).isEqualTo("lag 42");
            assertThat(line.rate()).isEqualTo("620");
        });
    }

    /// What is written on the map stands in the table.
    @Test
    void eachFigureOfTheMapIsInTheTable() {
        String table = StationTable.lines(view, PreviewLink.NOW).toString();
        assertThat(plan.producers())
                .allSatisfy(producer -> assertThat(table)
                        .contains(producer.name())
                        .contains(
                                producer.flow().startsWith("idle")
                                        ? "rate=0"
                                        : producer.flow().replace(" / s", "")));
        assertThat(plan.platforms())
                .allSatisfy(platform -> assertThat(table)
                        .contains(Figures.count(platform.firstSequence()))
                        .contains(Figures.count(platform.lastSequence()))
                        .contains(platform.node())
                        .contains(platform.copies()));
        assertThat(plan.groups())
                .allSatisfy(group -> assertThat(table)
                        .contains(group.name())
                        .contains(group.members())
                        .contains(group.headline()));
    }

    @Test
    void liveSubscribersAndTheClientsOwnNamesAreOnTheMap() {
        StationView mqtt = view.toBuilder()
                .subscribers(List.of(new StationView.LiveSubscriber("wall-panel", 1, 2.0)))
                .producerLabels(Map.of("import", "Door Bell"))
                .build();
        RailwayPlan drawn = StationMap.plan(mqtt, PreviewLink.NOW);

        assertThat(drawn.producers().getLast().name()).isEqualTo("Door Bell");
        assertThat(drawn.groups().getLast().name()).isEqualTo("wall-panel");
        assertThat(StationTable.facts(mqtt, PreviewLink.NOW).rows().getLast()).contains("wall-panel", "1 connection");
    }
}
