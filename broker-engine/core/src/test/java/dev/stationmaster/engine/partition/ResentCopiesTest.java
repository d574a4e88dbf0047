package dev.stationmaster.engine.partition;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerLedger;
import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.consumer.DispositionRanges;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.message.ReplayTicket;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.Action;
import dev.stationmaster.engine.replication.PartitionCommand.PutConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.ResolveDeadLetters;
import dev.stationmaster.engine.replication.PartitionCommand.RestoreDone;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.engine.stream.StreamFeatures;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ResentCopiesTest {
    private static final long SECOND = 1_000_000_000L;

    /// Consumer state 5, with an open copy of message 1.
    private static final String STORED =
            "0501016701010003414c4c000000000000000000084558504c4943495481d88ee16f000000000001008104e907"
                    + "0100000101010000010100000000000000003b9aca000101000000000001000000000100000000000001010101"
                    + "000000003b9aca0001000107000000000000000000000000000000000001000e00010000000000000000000000"
                    + "000101000d444541445f4c455454455245440102010100000000";

    @TempDir
    private Path directory;

    private Partition partition;

    @AfterEach
    void close() {
        partition.close();
    }

    /// Group `g` has made message 1 a dead letter, and `other` has not read it.
    private void create(Retention retention) {
        Settings settings = new Settings();
        settings.retention = retention;
        settings.maxPerSubject = 1;
        create(settings.stream());
    }

    private void create(StreamConfig config) {
        partition = Partition.create(1, config, SECOND, directory);
        partition.ledgers().setTime(SECOND);
        partition.ledgers().start();
        partition.ledgers().setRecordsDispositions(true);
        add("g");
        add("other");
        partition.append("s.a", HeaderBlock.NONE, new byte[1], SECOND);
        fail(1);
    }

    private void add(String group) {
        partition.putConsumer(new PutConsumer(1, group, Settings.consumer(group), Action.CREATE), SECOND);
    }

    private List<Partition.ExhaustedMessage> fail(long sequence) {
        List<Exhausted> failed = List.of(new Exhausted(sequence, 1, "bad"));
        return Letters.apply(
                partition, "g", new ConsumerProgress(sequence, sequence, List.of(), List.of(), List.of(), failed));
    }

    private void acknowledge(String group, long sequence) {
        List<Range> settled = List.of(new Range(sequence, sequence));
        Letters.apply(
                partition, group, new ConsumerProgress(sequence, sequence, settled, List.of(), List.of(), List.of()));
    }

    private Outcome send(ReplayTicket ticket) {
        byte[] headers = ResentCopies.headers(HeaderBlock.NONE, "s.a", ticket.origin());
        return partition.appendReplayed(ticket, ResentCopies.subjectFor("g"), headers, new byte[1], SECOND);
    }

    private Outcome resend(long origin) {
        return send(ReplayTicket.ofOrigin(origin));
    }

    private long backlog(String group) {
        return partition.backlogThrough(group, partition.lastSequence());
    }

    @ParameterizedTest
    @EnumSource(names = {"LIMITS", "INTEREST"})
    void aCopyIsInOneBacklogUntilItIsAcknowledged(Retention retention) {
        create(retention);

        assertThat(resend(1)).isEqualTo(new Outcome.Stored(2));
        assertThat(resend(1)).isEqualTo(new Outcome.Duplicate(1));
        add("later");
        assertThat(List.of(backlog("g"), backlog("other"), backlog("later"))).containsExactly(1L, 1L, 1L);
        assertThat(partition.load(2).subject()).isEqualTo("s.a");

        acknowledge("other", 2);
        assertThat(partition.has(2)).isTrue();
        acknowledge("g", 2);

        assertThat(partition.has(2)).isFalse();
        assertThat(partition.consumer("g").disposition(1)).isEqualTo(Disposition.RESENT);
        assertThat(partition.consumer("other").ledger().finished()).isZero();
        assertThat(resend(1)).as("until its dead letter is deleted").isEqualTo(new Outcome.Duplicate(1));
        partition.resolveDeadLetters(new ResolveDeadLetters(1, "g", Disposition.RESENT, List.of(new Range(1, 1))));
        assertThat(resend(1)).isEqualTo(new Outcome.Stored(3));
    }

    @Test
    void aCopyThatFailsReplacesTheDeadLetterOfItsOrigin() {
        create(Retention.LIMITS);
        resend(1);

        assertThat(fail(2))
                .singleElement()
                .satisfies(letter -> assertThat(letter.message().subject()).isEqualTo("s.a"));
        assertThat(partition.consumer("g").resends().finished().toList()).containsExactly(1L);
    }

    @Test
    void aCopyThatIsRemovedOrSkippedIsCountedAndCanBeSentAgain() {
        create(Retention.LIMITS);
        resend(1);
        partition.deleteMessage(2);
        assertThat(resend(1)).isEqualTo(new Outcome.Stored(3));
        partition.moveConsumer("g", ConsumerPosition.after(3));
        assertThat(resend(1)).isEqualTo(new Outcome.Stored(4));

        ConsumerLedger ledger = partition.consumer("g").ledger();
        assertThat(List.of(ledger.removed(RemovalCause.DELETE), ledger.removed(RemovalCause.RESET)))
                .containsExactly(1L, 1L);
        assertThat(partition.consumer("other").ledger().finished()).isZero();
        assertThat(partition.hasFinishedResends("g")).isFalse();
    }

    @Test
    void aCopyThatIsDiscardedLeavesTheDeadLetterOfItsOrigin() {
        create(Retention.LIMITS);
        resend(1);

        Letters.apply(
                partition,
                "g",
                new ConsumerProgress(
                        2,
                        2,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new DispositionRanges.Entry(2, 2, Disposition.DISCARDED))));

        assertThat(partition.hasCopies()).isFalse();
        assertThat(partition.hasFinishedResends("g")).isFalse();
    }

    @Test
    void aCopyThatIsLostLeavesTheDeadLetterOfItsOrigin() throws IOException {
        create(Retention.LIMITS);
        resend(1);
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        partition.writeImage(new DataOutputStream(image));
        partition.close();
        partition = Partition.restore(new DataInputStream(new ByteArrayInputStream(image.toByteArray())), directory);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String bytes = Files.readString(file, ISO_8859_1);
                Files.writeString(file, bytes.replace("sm-resent", "xx-resent"), ISO_8859_1);
            }
        }

        assertThat(fail(2)).isEmpty();

        assertThat(partition.hasFinishedResends("g")).isFalse();
    }

    @Test
    void theCopiesOfADeletedConsumerGoWithIt() {
        create(Retention.LIMITS);
        resend(1);

        partition.deleteConsumer("g", SECOND);

        assertThat(partition.hasCopies()).isFalse();
        assertThat(resend(1)).isEqualTo(new Outcome.Refused(JetStreamErrors.CONSUMER_NOT_FOUND));
    }

    @Test
    void aJobsItemsAreStoredOnceAndWithoutGapsWhateverTheLimitPerSubject() {
        create(Retention.LIMITS);

        assertThat(send(new ReplayTicket("j", 5, 0, 0))).isEqualTo(new Outcome.Stored(2));
        assertThat(send(new ReplayTicket("j", 9, 7, 0))).isInstanceOf(Outcome.Refused.class);
        assertThat(send(new ReplayTicket("j", 7, 5, 0))).isEqualTo(new Outcome.Stored(3));
        assertThat(send(new ReplayTicket("j", 5, 0, 0))).isEqualTo(new Outcome.Duplicate(ReplayTicket.TAKEN_BEFORE));
        assertThat(send(new ReplayTicket("k", 5, 0, 0))).isEqualTo(new Outcome.Stored(4));
        assertThat(backlog("g")).isEqualTo(3);
    }

    @Test
    void aConsumerThatARestoreReplacesKeepsItsCopies() {
        create(Retention.LIMITS);
        resend(1);
        byte[] image = partition.archiveHead(true).consumers().getFirst();
        partition.restored(new RestoreDone(1, partition.config().closedForRestore(), 0, 0, 0, Map.of()));

        partition.deleteConsumer("g", SECOND);
        partition.restoreConsumer(image);

        assertThat(backlog("g")).isOne();
    }

    @Test
    void aCopyThatExpiresLeavesNoDeleteMarker() {
        Settings settings = new Settings();
        settings.maxAge = SECOND;
        settings.allowRollup = true;
        create(settings.stream().withFeatures(new StreamFeatures(true, SECOND, false, false, false)));
        resend(1);

        partition.append("s.b", HeaderBlock.NONE, new byte[1], 2 * SECOND);

        assertThat(partition.hasCopies()).isFalse();
    }

    @Test
    void aMessageOfTheMaximumSizeCanBeResent() {
        Settings settings = new Settings();
        settings.maxMessageSize = 1;
        create(settings.stream());

        assertThat(resend(1)).isEqualTo(new Outcome.Stored(2));
        assertThat(partition.appendReplayed(
                        ReplayTicket.ofOrigin(0), ResentCopies.subjectFor("g"), HeaderBlock.NONE, new byte[2], SECOND))
                .isEqualTo(new Outcome.Refused(JetStreamErrors.MESSAGE_SIZE_EXCEEDS_MAXIMUM_ALLOWED));
    }

    @Test
    void copiesAreNotAmongTheStreamsSubjects() {
        create(Retention.LIMITS);
        resend(1);

        assertThat(partition.subjects(">", 0, 10).total()).isOne();
    }

    @Test
    void theStoredStateKeepsItsResends() throws IOException {
        create(Retention.LIMITS);
        resend(1);

        assertThat(HexFormat.of()
                        .formatHex(partition.archiveHead(true).consumers().getFirst()))
                .isEqualTo(STORED);
        assertThat(ConsumerState.read(HexFormat.of().parseHex(STORED)).resends().originOf(2))
                .isEqualTo(1);
    }
}
