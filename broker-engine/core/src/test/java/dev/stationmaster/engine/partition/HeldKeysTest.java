package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.jsapi.ConsumerDraft;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.Action;
import dev.stationmaster.engine.replication.PartitionCommand.PutConsumer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldKeysTest {
    private static final long SECOND = 1_000_000_000L;

    /// Consumer state 3, as [#create] leaves it.
    private static final String STORED =
            "0301016701010003414c4c000000000000000000084558504c4943495481d88ee16f000000000001008104e907"
                    + "010000010101000001010000021c73746174696f6e6d61737465722e6f6e2d646561642d6c6574746572047761"
                    + "69741673746174696f6e6d61737465722e6f726465722d6279077375626a65637400000000003b9aca00010100"
                    + "0000000001000000000100000000000002020202000000003b9aca000100020700000000000000000000000000"
                    + "0000020103732e610203732e62";

    private Partition partition;

    @BeforeEach
    void create(@TempDir Path directory) {
        partition = Partition.create(1, new Settings().stream(), SECOND, directory);
        partition.ledgers().setTime(SECOND);
        partition.ledgers().start();
        configure("subject", DeliveryPolicy.WAIT, Action.CREATE);
        partition.append("s.a", HeaderBlock.NONE, new byte[1], SECOND);
        partition.append("s.b", HeaderBlock.NONE, new byte[1], SECOND);
        List<Exhausted> failed = List.of(new Exhausted(1, 1, "bad"), new Exhausted(2, 1, "bad"));
        Letters.apply(partition, "g", new ConsumerProgress(2, 2, List.of(), List.of(), List.of(), failed));
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @Test
    void aKeyIsHeldUntilItsMessageIsSettledEvenIfThatIsGone() {
        partition.deleteMessage(1);
        assertThat(heldKeys()).isEqualTo(Map.of(1L, "s.a", 2L, "s.b"));

        List<Range> settled = List.of(new Range(1, 1));
        Letters.apply(partition, "g", new ConsumerProgress(2, 2, settled, List.of(), List.of(), List.of()));

        assertThat(heldKeys()).isEqualTo(Map.of(2L, "s.b"));
        assertThat(partition.consumer("g").ledger().acknowledged()).isZero();
    }

    @Test
    void aResetKeepsAHoldUnlessItOffersItsMessageAgain() throws IOException {
        partition.ledgers().setRecordsDispositions(true);

        Outcome back = partition.moveConsumer("g", ConsumerPosition.after(1));
        assertThat(heldKeys()).isEqualTo(Map.of(1L, "s.a"));

        byte[] image = partition.archiveHead(true).consumers().getFirst();
        partition.deleteConsumer("g", SECOND);
        partition.restoreConsumer(image);
        partition.moveConsumer("g", ConsumerPosition.of(((Outcome.Done) back).reply()));
        assertThat(heldKeys()).isEqualTo(Map.of(1L, "s.a", 2L, "s.b"));
    }

    @Test
    void theLedgerProvesTheFeatureLevel() {
        assertThat(partition.provenFeatureLevel()).isEqualTo(6);
        partition.ledgers().setRecordsDispositions(true);
        assertThat(partition.provenFeatureLevel()).isEqualTo(7);
    }

    @Test
    void belowTheLevelOfDispositionsAResetEndsTheHolds() {
        partition.moveConsumer("g", ConsumerPosition.after(0));

        assertThat(heldKeys()).isEmpty();
    }

    @Test
    void onlyAnotherKeyOrModeEndsTheHolds() {
        configure("subject", DeliveryPolicy.WAIT, Action.UPDATE);
        assertThat(heldKeys()).hasSize(2);

        configure("subject", DeliveryPolicy.CONTINUE, Action.UPDATE);
        assertThat(heldKeys()).isEmpty();
    }

    @Test
    void theStoredStateKeepsItsHeldKeys() throws IOException {
        byte[] stored = HexFormat.of().parseHex(STORED);

        assertThat(HexFormat.of()
                        .formatHex(
                                partition.consumers().iterator().next().state().toBytes()))
                .isEqualTo(STORED);
        assertThat(ConsumerState.read(stored).heldKeys()).isEqualTo(Map.of(1L, "s.a", 2L, "s.b"));
        assertThat(ConsumerState.limitTo(5, stored)[0]).isEqualTo((byte) 1);
    }

    private void configure(String key, String mode, Action action) {
        ConsumerDraft draft = new ConsumerDraft(Settings.consumer("g"));
        draft.metadata = Map.of(DeliveryPolicy.ORDER_BY, key, DeliveryPolicy.ON_DEAD_LETTER, mode);
        ConsumerConfig config = draft.build();
        partition.putConsumer(new PutConsumer(1, "g", config, action), SECOND);
    }

    private Map<Long, String> heldKeys() {
        return partition.consumer("g").heldKeys();
    }
}
