package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Firing;
import dev.stationmaster.engine.schedule.Schedule;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.MessageTimers;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.testing.Checkout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimedPartitionTest {
    private static final long SECOND = 1_000_000_000L;

    @TempDir
    Path directory;

    @Test
    void timersSurviveACheckpointAndARepeatedFiringPublishesOnce() throws IOException {
        Partition before = Partition.create(1, StreamConfig.of("s$1", List.of("s$1.>")), SECOND, directory);
        append(before, "s$1.scheduled", "Nats-Schedule", "@every 10s");
        append(before, "s$1.final", "Nats-TTL", "5s");
        appender(before).fire(List.of(new Firing(1, MessageTimers.UNRESOLVED, 11 * SECOND, 0)), SECOND);
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        before.writeImage(new DataOutputStream(image));
        before.close();

        Partition after =
                Partition.restore(new DataInputStream(new ByteArrayInputStream(image.toByteArray())), directory);
        assertThat(after.nextDueNanos()).isEqualTo(6 * SECOND);
        Firing firing = new Firing(1, 11 * SECOND, 41 * SECOND, 2);
        appender(after).fire(List.of(firing, firing), 32 * SECOND);

        assertThat(after.lastSequence()).isEqualTo(3);
        assertThat(after.has(2)).isFalse();
        assertThat(after.load(3).subject()).isEqualTo("s$1.final");
        assertThat(HeaderBlock.value(after.load(3).headers(), "Stationmaster-Schedule-Missed"))
                .isEqualTo("2");
        assertThat(after.timers().nextScheduleNanos()).isEqualTo(41 * SECOND);
        after.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"messages", "bytes", "age", "acks"})
    void retentionKeepsAStationsPendingSchedule(String limit) {
        Settings settings = new Settings();
        switch (limit) {
            case "messages" -> settings.maxMessages = 1;
            case "bytes" -> settings.maxBytes = 100;
            case "age" -> settings.maxAge = SECOND;
            default -> settings.retention = StreamConfig.Retention.INTEREST;
        }
        Partition partition = Partition.create(1, settings.stream(), SECOND, directory);
        append(partition, "s.scheduled", "Nats-Schedule", "@at 1970-01-01T00:01:00Z");
        for (int i = 0; i < 3; i++) {
            append(partition, "s.final", "Color", "red");
        }
        partition.expire(30 * SECOND);

        assertThat(partition.has(2)).isFalse();
        assertThat(partition.timers().scheduleNanos(1)).isEqualTo(60 * SECOND);

        appender(partition).fire(List.of(new Firing(1, 60 * SECOND, Schedule.NONE, 0)), 60 * SECOND);

        assertThat(partition.has(1)).isFalse();
        assertThat(partition.lastSequence()).isEqualTo(5);
        partition.close();
    }

    /// The fixture has a repeating schedule, a single one, a message with a TTL of 5 s, and one that never expires.
    @Test
    void aStoredStreamOfLevel4KeepsItsTimers() throws IOException {
        Path fixture = Checkout.path("broker-engine/core/src/test/resources/stream-level-4");
        try (Stream<Path> files = Files.list(fixture.resolve("stream"))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }
        byte[] image = Files.readAllBytes(fixture.resolve("image.bin"));

        Partition partition = Partition.restore(new DataInputStream(new ByteArrayInputStream(image)), directory);

        assertThat(partition.timers().scheduleNanos(1)).isEqualTo(11 * SECOND);
        assertThat(partition.timers().scheduleNanos(2)).isEqualTo(60 * SECOND);
        assertThat(partition.timers().isRetained(2)).isTrue();
        assertThat(partition.nextDueNanos()).isEqualTo(6 * SECOND);
        partition.expire(1000 * SECOND);
        assertThat(LongStream.rangeClosed(1, 5).filter(partition::has)).containsExactly(1L, 2L, 4L);
        partition.close();
    }

    /// Sending now and becoming due propose the same firing.
    @Test
    void ofTwoFiringsOfADelayedMessageOnlyTheFirstPublishesAndReportsIt() {
        Partition partition = Partition.create(1, StreamConfig.of("s$1", List.of("s$1.>")), SECOND, directory);
        append(partition, "s$1.scheduled", "Nats-Schedule", "@at 1970-01-01T00:01:00Z");
        List<Firing> firing = List.of(new Firing(1, 60 * SECOND, Schedule.NONE, 0));

        Outcome.Done early = (Outcome.Done) appender(partition).fire(firing, 59 * SECOND);
        Outcome.Done due = (Outcome.Done) appender(partition).fire(firing, 60 * SECOND);

        assertThat(ByteBuffer.wrap(early.reply()).getLong()).isEqualTo(2);
        assertThat(due.reply()).isEmpty();
        assertThat(partition.lastSequence()).isEqualTo(2);
        assertThat(partition.timers().scheduleCount()).isZero();
        partition.close();
    }

    @Test
    void aHeldFiringKeepsItsBytesAndPublishesNothing() {
        Partition partition = Partition.create(1, StreamConfig.of("s$1", List.of("s$1.>")), SECOND, directory);
        append(partition, "s$1.scheduled", "Nats-Schedule", "@at 1970-01-01T00:01:00Z");
        String bytes = "1b06" + "0000000000000007" + "02" + "0102030401" + "0506070800";
        PartitionCommand command =
                new PartitionCommand.FireSchedules(7, List.of(new Firing(1, 2, 3, 4, true), new Firing(5, 6, 7, 8)));

        appender(partition).fire(List.of(new Firing(1, 60 * SECOND, 120 * SECOND, 0, true)), 60 * SECOND);

        assertThat(partition.lastSequence()).isOne();
        assertThat(partition.timers().scheduleNanos(1)).isEqualTo(120 * SECOND);
        assertThat(hex(command)).isEqualTo(bytes);
        assertThat(CommandCodec.read(ByteBuffer.wrap(HexFormat.of().parseHex(bytes)), ByteBuffer.allocate(0)))
                .isEqualTo(command);
        partition.close();
    }

    @Test
    void theCommandsOfLevel4KeepTheirBytes() {
        assertThat(hex(new PartitionCommand.FireSchedules(7, List.of(new Firing(1, 2, 3, 4)))))
                .isEqualTo("1b01" + "0000000000000007" + "01" + "01020304");
        assertThat(hex(new PartitionCommand.AppendBatch(7, List.of(Message.of("a", new byte[] {9})))))
                .isEqualTo("1a01" + "0000000000000007" + "01" + "0161" + "00" + "0109");
        assertThat(hex(new PartitionCommand.Append(
                        7, "a", HeaderBlock.NONE, HeaderBlock.NONE, HeaderRules.TIMED_STATION)))
                .isEqualTo("0105" + "0000000000000007" + "0001" + "00000000" + "61");
    }

    private static String hex(PartitionCommand command) {
        return HexFormat.of().formatHex(CommandCodec.header(command));
    }

    private static void append(Partition partition, String subject, String header, String value) {
        appender(partition)
                .append(subject, HeaderBlock.of(header, value), new byte[1], HeaderRules.TIMED_STATION, SECOND);
    }

    private static StreamAppender appender(Partition partition) {
        return new StreamAppender(partition, new StreamAppender.Listener() {
            @Override
            public void onStored(long sequence) {}

            @Override
            public boolean isLeading() {
                return false;
            }

            @Override
            public void onRepublished(Effect.MessageRepublished effect) {}
        });
    }
}
