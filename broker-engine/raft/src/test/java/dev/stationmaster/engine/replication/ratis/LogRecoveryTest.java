package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.DamagedRaftLogException;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogGapException;
import dev.stationmaster.engine.replication.LogReplica.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A log of entries 0 to 14 in three files, written and read back with Ratis' own classes.
class LogRecoveryTest {
    @TempDir
    Path directory;

    private RaftFiles files;
    private Path markFile;
    private SegmentFile open;
    private Position checkpoint = Position.NONE;

    @BeforeEach
    void writeLog() throws IOException {
        files = new RaftFiles(ThreeLogs.config(directory, 1, node -> node), GroupId.META);
        markFile = files.directory().resolve(HighWaterMark.FILE);
        files.writeTerm(1);
        files.configuration().write(entry(0));
        write("log_0-4", 0);
        write("log_5-9", 5);
        write("log_inprogress_10", 10);
        open = SegmentFile.list(files.logDirectory()).getLast();
        losePowerAfter(14, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anUnacknowledgedWriteThatIsTornAtAnySectorCostsNothing(int members) throws IOException {
        byte[] whole = open.read();
        int start = FileFaults.endOf(open, 13);
        for (int from = start; from < whole.length; from = (from / 512 + 1) * 512) {
            for (int to : List.of((from / 512 + 1) * 512, whole.length)) {
                byte[] torn = Arrays.copyOf(whole, whole.length + 4096);
                Arrays.fill(torn, from, to, (byte) 0);
                Files.write(open.path(), torn);
                losePowerAfter(12, 0);

                assertThat(files.lastPosition(checkpoint)).contains(new Position(1, 13));
                assertThat(recover(members)).isEmpty();
                assertLogHolds(0, 13);
            }
        }
    }

    @Test
    void everyFlippedBitInTheLengthOfAnAcknowledgedEntryIsNoticed() throws IOException {
        int start = FileFaults.endOf(open, 11);
        for (int bit = 0; bit < 16; bit++) {
            FileFaults.flip(open.path(), start + bit / 8, bit % 8);
            assertThat(files.isComplete(checkpoint)).as("bit %d", bit).isFalse();
            FileFaults.flip(open.path(), start + bit / 8, bit % 8);
        }
        assertThat(files.isComplete(checkpoint)).isTrue();
    }

    @Test
    void aReplicaWhoseLogEndsEarlyAbstainsAcrossRestarts() throws IOException {
        FileFaults.truncate(open.path(), FileFaults.endOf(open, 11));

        assertThat(recover(3)).contains("entries up to 14 were acknowledged, but entry 12");
        assertThat(recover(3)).contains("did not finish");
        assertThat(files.isVoter()).isFalse();
    }

    @Test
    void aTruncatedClosedFileEndsTheLogAndWhatFollowsIsKeptAside() throws IOException {
        FileFaults.truncate(files.logDirectory().resolve("log_5-9"), 3500);

        assertThat(recover(3)).contains("entry 7");
        assertLogHolds(0, 6);
        assertThat(files.damagedDirectory().resolve("log_inprogress_10")).exists();
    }

    @Test
    void damageThatTheCheckpointCoversCostsNothing() throws IOException {
        FileFaults.flip(files.logDirectory().resolve("log_0-4"), 2000, 0);
        checkpoint = new Position(1, 7);

        assertThat(recover(3)).isEmpty();
        assertLogHolds(5, 14);
    }

    @Test
    void aLogThatASnapshotOverrulesIsDiscardedWithoutAbstention() throws IOException {
        checkpoint = new Position(2, 7);

        assertThat(recover(3) + recover(3)).isEmpty();
        assertThat(SegmentFile.list(files.logDirectory())).isEmpty();
    }

    @Test
    void aRenameThatAPowerCutUndidIsRepeated() throws IOException {
        Files.move(files.logDirectory().resolve("log_5-9"), files.logDirectory().resolve("log_inprogress_5"));

        assertThat(recover(3)).isEmpty();
        assertThat(files.logDirectory().resolve("log_5-9")).exists();
        assertLogHolds(0, 14);
    }

    @Test
    void anOnlyReplicaDropsAcknowledgedEntriesOnlyInAnExplicitRecovery() throws IOException {
        FileFaults.flip(open.path(), FileFaults.endOf(open, 11) + 100, 0);
        byte[] damaged = open.read();

        assertThatThrownBy(() -> recover(1))
                .isInstanceOf(DamagedRaftLogException.class)
                .hasMessageContaining("log_inprogress_10");
        assertThat(open.read()).isEqualTo(damaged);

        files.keepValidPrefix(checkpoint, directory.resolve("aside"));
        files.makeOnlyMember(files.lastPosition(checkpoint).orElseThrow());
        assertThat(recover(1)).isEmpty();
        assertLogHolds(0, 11);
    }

    @Test
    void duringScalingTheStoredVotersDecideWhetherOthersCanRefillIt() throws IOException {
        FileFaults.truncate(open.path(), FileFaults.endOf(open, 11));
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        voters.addPeersBuilder().setId(files.peerId().toByteString());
        files.configuration().write(1, 5, voters.build());
        assertThatThrownBy(() -> recover(3)).isInstanceOf(DamagedRaftLogException.class);

        voters.addOldPeersBuilder().setId(ByteString.copyFromUtf8("n2-disk2"));
        files.configuration().write(1, 5, voters.build());
        assertThat(recover(1)).contains("entry 12");
    }

    @Test
    void aCopyIsNoticedButARenameIsNot() throws IOException {
        Path elsewhere = directory.resolve("elsewhere");
        Files.move(Files.move(files.directory(), elsewhere), files.directory());
        assertThat(recover(3)).isEmpty();

        FileFaults.copy(Files.move(files.directory(), elsewhere), files.directory());
        assertThatThrownBy(() -> recover(1)).hasMessageContaining("before the cluster grew from 1 to 3 nodes");
        assertThat(recover(3)).contains("restored from a copy");
    }

    @Test
    void withIntervalSyncAPowerCutMeansAbstention() throws IOException {
        losePowerAfter(14, MarkRecord.SYNC_INTERVAL | MarkRecord.CLOSED);
        assertThat(recover(3)).isEmpty();
        losePowerAfter(20, MarkRecord.SYNC_INTERVAL);
        assertThat(recover(1)).isEmpty();
        losePowerAfter(14, MarkRecord.SYNC_INTERVAL);
        assertThat(recover(3)).contains("interval");
    }

    @Test
    void filesOfAnEarlierReleaseAreTrusted() throws IOException {
        Files.delete(markFile);
        assertThat(files.isComplete(checkpoint)).isFalse();
        Files.writeString(files.vote().path(), "#\nvotedFor=n1-disk1\nterm=1\n");
        Files.write(files.configuration().path(), entry(0).toByteArray());

        assertThat(recover(3)).isEmpty();
        assertThat(files.configuration().read()).contains(entry(0));
    }

    @Test
    void noFlippedBitChangesTheVoteOrTheConfiguration() throws IOException {
        files.vote().write(17, "n2-disk2");
        for (Path file : List.of(files.vote().path(), files.configuration().path())) {
            for (int bit = 0; bit < 8 * Files.size(file); bit++) {
                FileFaults.flip(file, bit / 8, bit % 8);
                files.vote()
                        .read()
                        .ifPresent(vote ->
                                assertThat(vote.term() + " " + vote.votedFor()).isEqualTo("17 n2-disk2"));
                files.configuration()
                        .read()
                        .ifPresent(stored -> assertThat(stored).isEqualTo(entry(0)));
                FileFaults.flip(file, bit / 8, bit % 8);
            }
        }
        assertThat(LogEntryProto.parseFrom(
                                Files.readAllBytes(files.configuration().path()))
                        .getConfigurationEntry())
                .as("what Ratis reads")
                .isEqualTo(entry(0).getConfigurationEntry());
    }

    @Test
    void aDamagedConfigurationComesFromTheLogOrFromASnapshot() throws IOException {
        checkpoint = new Position(1, 7);
        FileFaults.flip(files.configuration().path(), 15, 0);
        assertThat(recover(3)).isEmpty();
        assertThat(files.configuration().read()).contains(entry(0));

        FileFaults.flip(files.configuration().path(), 15, 0);
        Files.delete(files.logDirectory().resolve("log_0-4"));
        assertThatThrownBy(() -> recover(3)).isInstanceOf(LogGapException.class);
    }

    @Test
    void theFirstVersionOfEachFileStaysReadable() throws IOException {
        Files.write(
                markFile,
                HexFormat.of()
                        .parseHex("0105000000000000000e000000000000000d0000000000000002"
                                + "000000000000000300000000000000044ae80273"));
        Files.writeString(files.vote().path(), "checksum=d1161b13\nterm=7\nvotedFor=n2-a\n");
        Files.write(
                files.configuration().path(), HexFormat.of().parseHex("fd7f1663ad200801220c0a0a0a086e322d6469736b32"));

        assertThat(files.mark())
                .contains(new MarkRecord(MarkRecord.CLOSED | MarkRecord.ENTRIES_LOST, 14, 13, 2, 3, 4, 0));
        assertThat(files.vote().read()).contains(new VoteFile.Vote(7, "n2-a", true));
        assertThat(files.configuration().read()).contains(entry(0));
    }

    /// Release 0.4.0 reads the first 42 bytes, and the checksum from the end of the file.
    @Test
    void theSentinelFollowsTheFieldsOfTheFirstVersion() throws IOException {
        MarkRecord mark = new MarkRecord(MarkRecord.CLOSED | MarkRecord.ENTRIES_LOST, 14, 13, 2, 3, 4, 5);
        byte[] stored = HexFormat.of()
                .parseHex("0105000000000000000e000000000000000d0000000000000002"
                        + "000000000000000300000000000000040000000000000005540783b8");
        Files.write(markFile, stored);

        assertThat(files.mark()).contains(mark);
        assertThat(mark.encode()).isEqualTo(stored);
    }

    private String recover(int members) throws IOException {
        LogRecovery.Result result = LogRecovery.run(files, checkpoint, members, NodeConfig.Sync.ALWAYS);
        result.mark().close();
        return result.reason();
    }

    private void losePowerAfter(long acknowledged, int flags) throws IOException {
        HighWaterMark.open(files.directory(), MarkRecord.EMPTY).close();
        MarkRecord opened = files.mark().orElseThrow();
        Files.write(
                markFile,
                opened.withFlags(flags)
                        .withIndexes(acknowledged, acknowledged)
                        .withProvenance(opened.files(), Provenance.UNKNOWN)
                        .encode());
    }

    private void write(String name, long first) throws IOException {
        try (var out = new SegmentedRaftLogOutputStream(
                files.logDirectory().resolve(name).toFile(), false, 1 << 20, 4096, ByteBuffer.allocate(1 << 16))) {
            for (long index = first; index < first + 5; index++) {
                out.write(entry(index));
            }
        }
    }

    private static LogEntryProto entry(long index) {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(1).setIndex(index);
        if (index == 0) {
            entry.getConfigurationEntryBuilder().addPeersBuilder().setId(ByteString.copyFromUtf8("n2-disk2"));
        } else {
            entry.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFromUtf8("x".repeat(1500)));
        }
        return entry.build();
    }

    private void assertLogHolds(long first, long last) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        for (SegmentFile file : SegmentFile.list(files.logDirectory())) {
            LogSegment.readSegmentFile(
                    file.path().toFile(),
                    LogSegmentPath.matchLogSegment(file.path()).getStartEnd(),
                    SizeInBytes.valueOf(RaftSettings.ENTRY_LIMIT),
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entries::add);
        }
        assertThat(entries)
                .isEqualTo(LongStream.rangeClosed(first, last)
                        .mapToObj(LogRecoveryTest::entry)
                        .toList());
    }
}
