package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class MoveTableTest {
    private static final GroupId ONE = new GroupId("r1-1");
    private static final GroupId TWO = new GroupId("r1-2");
    private static final GroupId THREE = new GroupId("r3-1");
    private static final StationRef.Settings SETTINGS =
            new StationRef.Settings("messages", 10, "file", 1, 120_000, 2, true, true, "", false, "", false);

    private MetaState state = new MetaState();

    private MetaState.Answer apply(MetaCommand command) {
        state = MetaWorld.restore(MetaWorld.image(state));
        return state.apply(MetaCodec.decode(MetaCodec.encode(command)), 5);
    }

    /// Its partitions have the IDs 2 and 3.
    private void createStation() {
        apply(new MetaCommand.RaiseFeatureLevel(3));
        apply(new MetaCommand.CreateStation(
                "a", SETTINGS, StreamConfig.of("a", List.of()), List.of("r1-1"), "root", 7));
        apply(new MetaCommand.Ready(1));
    }

    private Move begin(int partition, GroupId to) {
        apply(new MetaCommand.BeginMoves(List.of(new Move.Goal(partition + 1, "a$" + partition, to))));
        return state.moves().getLast();
    }

    private MetaState.Answer switchOver(Move move) {
        return apply(new MetaCommand.SwitchMove(move.streamId(), move.epoch()));
    }

    private void end(Move move, Move.Phase phase) {
        apply(new MetaCommand.EndMove(move.streamId(), move.epoch(), phase));
    }

    private MetaState.Owner station() {
        return state.owners().getFirst();
    }

    @Test
    void aStationHasItsNewReplicasWhenItsLastPartitionHasSwitched() {
        createStation();
        Move first = begin(1, THREE);
        Move second = begin(2, THREE);

        switchOver(first);
        assertThat(station().streams()).extracting(StreamRef::replicas).containsExactly(3, 1);
        assertThat(station().station().replicas()).isOne();
        switchOver(second);
        assertThat(station().station().replicas()).isEqualTo(3);
        end(first, Move.Phase.SWITCHED);
        assertThat(state.groupsInUse()).containsOnly(ONE, THREE);
        end(second, Move.Phase.SWITCHED);
        assertThat(state.groupsInUse()).containsOnly(THREE);
    }

    @Test
    void aRedirectedMoveIsUndoneFirstAndCannotSwitch() {
        createStation();
        Move move = begin(1, THREE);
        assertThat(begin(1, THREE)).isEqualTo(move);

        begin(1, TWO);
        assertThat(switchOver(move)).isInstanceOf(MetaState.Answer.Refused.class);
        end(move, Move.Phase.UNDOING);

        assertThat(state.moves())
                .containsExactly(new Move(2, "a$1", move.epoch() + 1, ONE, TWO, Move.Phase.COPYING, null));
        assertThat(switchOver(move)).isInstanceOf(MetaState.Answer.Refused.class);
    }

    @Test
    void aSwitchedMoveIsNotUndone() {
        createStation();
        Move move = begin(1, THREE);
        switchOver(move);

        apply(new MetaCommand.RestartMove(2, move.epoch()));
        end(move, Move.Phase.UNDOING);

        assertThat(state.moves()).extracting(Move::phase).containsExactly(Move.Phase.SWITCHED);
    }

    @Test
    void theMoveOfADeletedStationStaysUntilItsCopiesAreDeleted() {
        createStation();
        Move move = begin(1, THREE);
        switchOver(move);

        apply(new MetaCommand.Delete("a", true));
        apply(new MetaCommand.ForgetStation(1));
        end(move, Move.Phase.SWITCHED);
        assertThat(state.groupsInUse()).containsOnly(ONE, THREE);
        end(move, Move.Phase.DELETED);

        assertThat(state.groupsInUse()).isEmpty();
    }

    @Test
    void partitionsOfANewStationAreSpreadAlthoughOneGroupHasFewerStreams() {
        createStation();

        apply(new MetaCommand.CreateStation(
                "b", SETTINGS, StreamConfig.of("b", List.of()), List.of("r1-1", "r1-2"), "root", 8));

        assertThat(state.owners().getLast().streams())
                .extracting(StreamRef::group)
                .containsExactly(TWO, ONE);
    }

    /// The fixtures never change.
    @Test
    void storedCommandsLeadToTheStoredImage() throws IOException {
        createStation();
        fixture("meta-commands.hex")
                .forEach(command -> apply(MetaCodec.decode(HexFormat.of().parseHex(command))));

        MetaState stored = MetaWorld.restore(
                HexFormat.of().parseHex(fixture("meta-image.hex").getFirst()));

        assertThat(stored.owners()).isEqualTo(state.owners());
        assertThat(stored.moves())
                .isEqualTo(state.moves())
                .containsExactly(new Move(3, "a$2", 5, ONE, THREE, Move.Phase.UNDOING, THREE));
        assertThat(station().streams()).extracting(StreamRef::group).containsExactly(THREE, ONE);
    }

    private static List<String> fixture(String name) throws IOException {
        try (InputStream in = MoveTableTest.class.getResourceAsStream("/moves-level-3/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        }
    }
}
