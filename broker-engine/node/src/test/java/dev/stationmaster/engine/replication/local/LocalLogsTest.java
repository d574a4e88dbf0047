package dev.stationmaster.engine.replication.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.TestCluster;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLog.Proposed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLogsTest {
    private static final GroupId GROUP = new GroupId("r1-1");

    @TempDir
    private Path directory;

    private LocalLogs logs;
    private Path slots;

    @BeforeEach
    void createLogs() {
        NodeConfig config = new TestCluster(directory, 1).config(1);
        logs = new LocalLogs(config);
        slots = config.directory().resolve("log").resolve(GROUP.name());
    }

    @AfterEach
    void closeLogs() {
        logs.close();
    }

    @Test
    void openingAGroupAgainClosesItsLogAndReplaysIt() {
        ReplicatedLog first = open(new Replica());
        append(first, "a", 0);

        Replica replica = new Replica();
        ReplicatedLog second = open(replica);

        assertThat(append(first, "stale", 0)).isEqualTo(Proposed.NOT_NOW);
        assertThat(append(second, "b", 0)).isEqualTo(Proposed.APPLIED);
        assertThat(replica.entries).containsExactly("a", "b");
    }

    @Test
    void aFileFromBeforeARollIsDeletedInsteadOfReused() throws IOException {
        ReplicatedLog log = open(new Replica());
        append(log, "secret", 0);
        log.roll();
        append(log, "next", 0);
        log.forgetUpTo(1);

        assertThat(files()).containsExactly("slot-1.log");
    }

    @Test
    void aFileFromBeforeARollIsDeletedAfterARestartToo() throws IOException {
        ReplicatedLog log = open(new Replica());
        append(log, "secret", 0);
        log.roll();
        append(log, "next", 0);

        Replica replica = new Replica();
        open(replica).forgetUpTo(1);

        assertThat(replica.entries).containsExactly("secret", "next");
        assertThat(files()).containsExactly("slot-1.log");
    }

    @Test
    void anIdleLogKeepsOneSpareFile() throws IOException {
        LocalLog log = (LocalLog) open(new Replica());
        for (int i = 0; i < 60; i++) {
            append(log, "large", 600_000);
        }
        log.forgetUpTo(59);
        log.trimIfIdle(0);
        log.trimIfIdle(Duration.ofSeconds(1).toNanos());
        assertThat(files()).hasSize(3);

        log.trimIfIdle(Duration.ofMinutes(1).toNanos());

        assertThat(files()).hasSize(2);
    }

    private ReplicatedLog open(Replica replica) {
        return logs.open(GROUP, List.of(1), replica);
    }

    private static Proposed append(ReplicatedLog log, String header, int payloadBytes) {
        List<Proposed> result = new ArrayList<>();
        log.propose(new ReplicatedLog.Proposal(
                header.getBytes(StandardCharsets.UTF_8), Payloads.of(new byte[payloadBytes]), false, result::add));
        return result.getFirst();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(slots)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private static final class Replica implements LogReplica {
        private final List<String> entries = new ArrayList<>();

        @Override
        public Position durablePosition() {
            return Position.NONE;
        }

        @Override
        public void onEntry(Position position, ByteBuffer header, Payloads payload, Runnable applied) {
            entries.add(StandardCharsets.UTF_8.decode(header).toString());
            applied.run();
        }

        @Override
        public void onIndex(Position position) {}

        @Override
        public void onLeaderReady(long term) {}

        @Override
        public void onLeaderLost() {}

        @Override
        public void onLeaderChanged(int node, long term) {}

        @Override
        public Position appliedPosition() {
            return Position.NONE;
        }

        @Override
        public void onBehindLeaderLog(long firstIndex) {}

        @Override
        public void onLogFailed(String reason) {
            throw new AssertionError(reason);
        }
    }
}
