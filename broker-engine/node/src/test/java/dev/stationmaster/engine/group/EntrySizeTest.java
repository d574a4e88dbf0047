package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.origin.BatchBuilder;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeCodec;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No batch outgrows a log entry, and a command that does is refused alone. The cluster is at the base feature level.
@IntegrationTest
class EntrySizeTest {
    private static final GroupId GROUP = new GroupId("r1-1");

    @TempDir
    static Path directory;

    private static TestCluster cluster;
    private static NodeGroups node;
    private static GroupScope leader;

    @BeforeAll
    static void start() {
        cluster = new TestCluster(directory, 1);
        node = cluster.start(1);
        ListMachine machine = cluster.machines.get("1/r1-1");
        machine.keepTexts = false;
        leader = machine.context;
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(leader::isLeader);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void originDoesNotBatchCommandsThatFitOnlyAlone() {
        assertThat(byOrigin(Stream.generate(() -> command(400_000)).limit(12).toArray(PartitionCommand[]::new)))
                .hasOnlyElementsOfType(Outcome.Stored.class);
    }

    @Test
    void leaderDoesNotBatchCommandsThatFitOnlyAlone() {
        assertThat(byLeader(command(250_000), command(500_000))).hasOnlyElementsOfType(Outcome.Stored.class);
    }

    @Test
    void oversizedCommandOfAnOriginIsRefusedAlone() {
        assertMiddleRefused(byOrigin(command(1), command(800_000), command(1)), "maximum of 716,800");
    }

    @Test
    void oversizedCommandOfTheLeaderIsRefusedAlone() {
        assertMiddleRefused(byLeader(command(1), command(800_000), command(1)), "maximum of 716,800");
    }

    @Test
    void oversizedCommandInABatchOfAnEarlierReleaseIsRefusedAlone() throws Exception {
        BatchBuilder builder = new BatchBuilder();
        for (int bytes : List.of(1, 800_000, 1)) {
            builder.addRaw(ListMachine.append("x".repeat(bytes)), new byte[0], _ -> {}, 0);
        }
        CompletableFuture<BatchReply> reply = new CompletableFuture<>();
        node.onBatch(2, builder.build(GROUP, 2, 1, 1, 0, 3), reply::complete);

        assertThat(reply.get(60, TimeUnit.SECONDS).kind()).isEqualTo(BatchReply.Kind.APPLIED);
        OutcomeCodec.Reader outcomes = new OutcomeCodec.Reader(reply.get().outcomes());
        assertMiddleRefused(List.of(outcomes.next(), outcomes.next(), outcomes.next()), "insufficient resources");
    }

    @Test
    void copyWithOversizedHeadersIsRefusedForThem() {
        PartitionCommand copy =
                new PartitionCommand.AppendCopy(1, new OriginCopy("o", 1, 0, 1), "s", new byte[800_000], new byte[1]);
        Outcome refused = new Outcome.Refused(
                JetStreamErrors.HEADER_SIZE_EXCEEDS_MAXIMUM_ALLOWED_OF_64K.about("got 800000 bytes"));

        assertThat(byLeader(copy)).containsExactly(refused);
        assertThat(byOrigin(copy)).containsExactly(refused);
    }

    @Test
    void largeConsumerStateIsRefusedByNameAtTheBaseLevel() {
        SequenceSet scattered = new SequenceSet();
        for (long sequence = 1; sequence < 7_000_000; sequence += 8) {
            scattered.add(sequence);
        }
        PartitionCommand move = new PartitionCommand.MoveConsumer(1, "c", new ConsumerPosition(1, scattered, 1));
        PartitionCommand restore = new PartitionCommand.RestoreConsumer(1, new byte[800_000]);

        assertMiddleRefused(byLeader(command(1), move, command(1)), "requires feature level 2");
        assertMiddleRefused(byOrigin(command(1), restore, command(1)), "requires feature level 2");
    }

    private static void assertMiddleRefused(List<Outcome> outcomes, String reason) {
        assertThat(List.of(outcomes.get(0), outcomes.get(2))).hasOnlyElementsOfType(Outcome.Stored.class);
        assertThat(outcomes.get(1))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.error().description()).contains(reason));
    }

    /// Of a kind that [ListMachine] accepts, and without payload.
    private static PartitionCommand command(int bytes) {
        return new PartitionCommand.CreateStream(1, StreamConfig.of("s", List.of("s".repeat(bytes))));
    }

    private static List<Outcome> byOrigin(PartitionCommand... commands) {
        return join(propose((command, handler) -> node.propose(GROUP, command, handler), commands));
    }

    /// In one turn of the loop.
    private static List<Outcome> byLeader(PartitionCommand... commands) {
        return join(CompletableFuture.supplyAsync(() -> propose(leader::propose, commands), leader::execute)
                .join());
    }

    private static List<CompletableFuture<Outcome>> propose(
            BiConsumer<PartitionCommand, OutcomeHandler> proposer, PartitionCommand... commands) {
        return Stream.of(commands)
                .map(command -> {
                    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
                    proposer.accept(command, outcome::complete);
                    return outcome.orTimeout(60, TimeUnit.SECONDS);
                })
                .toList();
    }

    private static List<Outcome> join(List<CompletableFuture<Outcome>> outcomes) {
        return outcomes.stream().map(CompletableFuture::join).toList();
    }
}
