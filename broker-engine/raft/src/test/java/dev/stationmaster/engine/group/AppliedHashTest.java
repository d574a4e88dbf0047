package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchBuilder;
import dev.stationmaster.engine.origin.OriginSessions;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Continues from a stored checkpoint of a [ListMachine], with image version 3.
class AppliedHashTest {
    /// Computed independently. Nodes of all releases must arrive at it.
    private static final long HASH_AFTER_A = 0xE34EC2CA57E3A0CEL;

    private final ListMachine machine = new ListMachine(null);
    private final OriginSessions sessions = new OriginSessions();
    private final EntryApplier applier = new EntryApplier(machine, sessions);

    @BeforeEach
    void restore(@TempDir Path directory) throws IOException {
        try (InputStream fixture = getClass().getResourceAsStream("/hash-level-6/checkpoint")) {
            Files.copy(fixture, directory.resolve("checkpoint"));
        }
        LogRetention retention = new LogRetention(LogLimits.DEFAULT, () -> Long.MAX_VALUE);
        new GroupCheckpoints(null, directory, machine, sessions, applier, new Checkpointer(), retention).restore();
    }

    @Test
    void aStoredHashContinuesWithTheSameFunction() {
        assertThat(hashAfter("a")).isEqualTo(HASH_AFTER_A);
        assertThat(applier.hash().termStarts()).containsExactly(new Position(2, 5));
    }

    @Test
    void anotherCommandWithTheSameOutcomeChangesTheHash() {
        assertThat(hashAfter("b")).isNotEqualTo(HASH_AFTER_A);
    }

    @Test
    void anotherOutcomeOfTheSameCommandChangesTheHash() {
        machine.count++;

        assertThat(hashAfter("a")).isNotEqualTo(HASH_AFTER_A);
    }

    private long hashAfter(String text) {
        BatchBuilder builder = new BatchBuilder();
        builder.addRaw(ListMachine.append(text), new byte[0], _ -> {}, 0);
        List<Batch> batches = List.of(builder.build(GroupId.META, 0, 2, 1, 0, 1));
        applier.apply(
                new Position(2, 10), ByteBuffer.wrap(EntryHeader.header(2000, batches)), EntryHeader.payload(batches));
        return applier.hash().value();
    }
}
