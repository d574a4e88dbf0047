package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.delivery.FakeGroup;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.metadata.TestOwnership;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A data group's machine on a simulated clock.
class CompactorTest {
    private static final long STREAM = 7;
    private static final String LARGE = "v".repeat(64 * 1024);

    @TempDir
    private Path directory;

    private FakeGroup group;
    private DataMachine machine;
    private long index;

    @BeforeEach
    void createBucket() throws IOException {
        newMachine();
        machine.startEmpty();
        Settings settings = new Settings();
        settings.maxPerSubject = 1;
        apply(new PartitionCommand.CreateStream(STREAM, settings.stream()));
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @Test
    void aBucketWithColdKeysShrinksToItsContents() throws IOException {
        for (int i = 0; i < 200; i++) {
            put(i % 20 == 0 ? "s.cold" + i : "s.hot", i % 20 == 0 ? "kept" : LARGE);
        }
        checkpoint();
        assertThat(DiskContents.bytes(directory)).isGreaterThan(12_000_000);

        runFor(20);

        assertThat(DiskContents.bytes(directory)).isLessThan(100_000);
        assertThat(machine.named("S").stats().messages()).isEqualTo(11);
        assertThat(text(61)).isEqualTo("kept");
    }

    @Test
    void aPurgeThatFreesMuchIsFollowedByACheckpoint() throws IOException {
        for (int i = 0; i < 300; i++) {
            put("s." + i, LARGE);
        }
        checkpoint();
        apply(new PartitionCommand.PurgeStream(STREAM, "", 0, 0));

        runFor(5);

        assertThat(DiskContents.files(directory)).isEmpty();
    }

    @Test
    void onlyAnErasedMessageIsRewrittenAtOnce() throws IOException {
        group.features().raiseTo(2);
        put("s.a", "deleted");
        put("s.b", "kept");
        apply(new PartitionCommand.DeleteMessage(STREAM, 1, false));
        runFor(60);
        assertThat(DiskContents.filesWith("deleted", directory)).hasSize(1);
        assertThat(group.applied).isEmpty();

        put("s.c", "secret");
        checkpoint();
        apply(new PartitionCommand.DeleteMessage(STREAM, 3, true));
        runFor(10);

        assertThat(DiskContents.filesWith("secret", directory)).isEmpty();
        assertThat(text(2)).isEqualTo("kept");
        assertThat(checkpoint()[0]).as("image version").isEqualTo((byte) 1);
    }

    @Test
    void aCheckpointThatFailedIsRequestedAgain() throws IOException {
        put("s.a", "secret");
        checkpoint();
        apply(new PartitionCommand.DeleteMessage(STREAM, 1, true));
        group.run();
        group.advance(10_000);
        machine.writeImage(new DataOutputStream(new ByteArrayOutputStream()));
        group.checkpointRequested = false;
        assertThat(DiskContents.filesWith("secret", directory)).hasSize(1);

        runFor(35);

        assertThat(DiskContents.filesWith("secret", directory)).isEmpty();
    }

    @Test
    void anErasureSurvivesARestart() throws IOException {
        put("s.a", "secret");
        put("s.b", "kept");
        apply(new PartitionCommand.DeleteMessage(STREAM, 1, true));
        assertThat(checkpoint()[0]).as("image version during an upgrade").isEqualTo((byte) 1);
        group.features().raiseTo(2);

        assertErasedAfterRestoring(checkpoint());
    }

    /// The fixture holds the state of [#anErasureSurvivesARestart] as version 2 of the image first wrote it.
    @Test
    void aStoredImageOfVersionTwoIsRead() throws IOException {
        Files.write(
                Files.createDirectories(directory.resolve("7")).resolve("000000000001.seg"), fixture("segment.bin"));

        assertErasedAfterRestoring(fixture("image.bin"));
    }

    private void assertErasedAfterRestoring(byte[] image) throws IOException {
        assertThat(image[0]).as("image version").isEqualTo((byte) 2);
        machine.close();
        newMachine();
        machine.restore(new DataInputStream(new ByteArrayInputStream(image)));
        assertThat(DiskContents.filesWith("secret", directory)).hasSize(1);

        runFor(10);

        assertThat(DiskContents.filesWith("secret", directory)).isEmpty();
        assertThat(text(2)).isEqualTo("kept");
        assertThat(group.applied).as("the entry that rolls the log").containsExactly(new PartitionCommand.Tick());
    }

    private static byte[] fixture(String name) throws IOException {
        try (InputStream in = CompactorTest.class.getResourceAsStream("pending-erasure/" + name)) {
            return in.readAllBytes();
        }
    }

    private void newMachine() {
        group = new FakeGroup();
        machine = (DataMachine) DataMachine.factory(RecordingSide.Deaf::new).create(group, TestOwnership.of(directory));
    }

    private void runFor(int seconds) throws IOException {
        group.run();
        for (int i = 0; i < seconds; i++) {
            group.advance(1000);
            if (group.checkpointRequested) {
                checkpoint();
            }
        }
    }

    private byte[] checkpoint() throws IOException {
        group.checkpointRequested = false;
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        machine.writeImage(new DataOutputStream(image));
        machine.onCheckpointDurable();
        return image.toByteArray();
    }

    private void put(String subject, String text) {
        apply(new PartitionCommand.Append(STREAM, subject, new byte[0], text.getBytes(StandardCharsets.UTF_8)));
    }

    private void apply(PartitionCommand command) {
        machine.apply(
                ByteBuffer.wrap(CommandCodec.header(command)),
                ByteBuffer.wrap(CommandCodec.payload(command)),
                group.groupTimeNanos(),
                index++);
        machine.endOfEntry();
    }

    private String text(long sequence) {
        return new String(machine.named("S").load(sequence).payload(), StandardCharsets.UTF_8);
    }
}
