package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.storage.GroupDirectories;
import dev.stationmaster.engine.storage.ObsoleteFiles;
import dev.stationmaster.engine.storage.WholeFile;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/// The files that Ratis 3.3 keeps for one group on one node. They may only be changed while the group is closed.
public final class RaftFiles {
    private static final String DAMAGED = "damaged";

    private final GroupId group;
    private final Path nodeDirectory;
    private final Path directory;
    private final RaftPeer self;
    private final int clusterSize;

    public RaftFiles(NodeConfig config, GroupId group) {
        RaftNames names = new RaftNames(config);
        this.group = group;
        this.nodeDirectory = config.directory();
        this.directory = root(config).resolve(names.groupId(group).getUuid().toString());
        this.clusterSize = config.members().size();
        this.self = names.peer(config.node());
    }

    /// The parent of all groups' directories.
    public static Path root(NodeConfig config) {
        return config.directory().resolve("raft").resolve("groups");
    }

    public Path directory() {
        return directory;
    }

    /// As [#directory], for deleting.
    public OwnedDirectory ownedDirectory() {
        return GroupDirectories.node(nodeDirectory)
                .resolve("raft")
                .resolve("groups")
                .resolve(String.valueOf(directory.getFileName()));
    }

    GroupId group() {
        return group;
    }

    RaftPeerId peerId() {
        return self.getId();
    }

    /// The number of nodes in the node's configuration, which is not stored in its directory.
    int clusterSize() {
        return clusterSize;
    }

    Path logDirectory() {
        return directory.resolve("current");
    }

    /// Holds the damaged end of the log until the replica is refilled.
    Path damagedDirectory() {
        return directory.resolve(DAMAGED);
    }

    void deleteDamaged() {
        ObsoleteFiles.deleteTree(ownedDirectory().resolve(DAMAGED));
    }

    /// Empty if the file is damaged or missing.
    Optional<MarkRecord> mark() throws IOException {
        return MarkRecord.read(directory.resolve(HighWaterMark.FILE));
    }

    VoteFile vote() {
        return new VoteFile(logDirectory());
    }

    ConfigurationFile configuration() {
        return new ConfigurationFile(logDirectory());
    }

    /// Ratis keeps the initial members here, without a checksum, until it applies a configuration entry.
    Path bootstrapConfiguration() {
        return logDirectory().resolve("raft-meta.bootstrap");
    }

    /// The index before the first entry of the log; -1 if the log is empty.
    long indexBeforeLog() throws IOException {
        List<SegmentFile> segments = SegmentFile.list(logDirectory());
        return segments.isEmpty() ? -1 : segments.getFirst().firstIndex() - 1;
    }

    void flushOpenSegment() throws IOException {
        SegmentFile.list(logDirectory()).stream()
                .filter(SegmentFile::isOpen)
                .forEach(file -> new FlushTarget(file.path()).flush());
    }

    /// Whether the file with the term and the vote exists.
    public boolean exist() {
        return Files.exists(vote().path());
    }

    /// Creates the state of a founding member, unless it exists.
    public void create() throws IOException {
        if (!exist()) {
            writeTerm(0);
        }
    }

    /// Creates the state of a peer that waits to be added by the group's leader.
    public void createJoining() throws IOException {
        // The marker comes first: state without it is that of a founding member.
        Files.createDirectories(directory);
        WholeFile.write(joinMarker());
        writeTerm(0);
    }

    /// Whether the group opens without an initial configuration, so that the peer cannot vote before it is added.
    boolean joinsExistingGroup() {
        return Files.exists(joinMarker());
    }

    /// Whether this peer does not abstain, and is a founding member or has applied a stable configuration with it.
    public boolean isVoter() {
        try {
            if (!exist()
                    || mark().filter(mark -> mark.has(MarkRecord.ENTRIES_LOST)).isPresent()) {
                return false;
            }
            if (!joinsExistingGroup()) {
                return true;
            }
            RaftConfigurationProto stored = configuration()
                    .read()
                    .orElse(LogEntryProto.getDefaultInstance())
                    .getConfigurationEntry();
            return stored.getOldPeersCount() == 0
                    && stored.getPeersList().stream()
                            .anyMatch(peer -> peer.getId().equals(self.getId().toByteString()));
        } catch (IOException _) {
            return false;
        }
    }

    /// The last position of the checkpoint and the log's valid prefix. Empty if the log is unreadable or starts after
    /// the checkpoint. Reads the whole log.
    public Optional<Position> lastPosition(Position checkpoint) {
        try {
            ValidPrefix log = ValidPrefix.read(logDirectory(), checkpoint);
            return log.startsAfterCheckpoint() ? Optional.empty() : Optional.of(log.last());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Whether the replica is known to have every entry that it acknowledged. Reads the whole log.
    public boolean isComplete(Position checkpoint) {
        try {
            return LogAssessment.of(this, checkpoint).lostEntries().isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    /// Truncates the log after [#lastPosition], and saves the affected files in `aside`.
    public void keepValidPrefix(Position checkpoint, Path aside) throws IOException {
        ValidPrefix log = ValidPrefix.read(logDirectory(), checkpoint);
        log.setInvalidAside(aside.resolve(nodeDirectory.relativize(logDirectory())));
        log.truncate(-1);
    }

    /// Makes this peer the only member of the group. The configuration takes the index after `last`, so it overrides
    /// those in the log, and the peer appends it there when it becomes leader.
    public void makeOnlyMember(Position last) throws IOException {
        writeTerm(last.term());
        configuration()
                .write(
                        last.term(),
                        last.index() + 1,
                        RaftConfigurationProto.newBuilder()
                                .addPeers(self.getRaftPeerProto())
                                .build());
        HighWaterMark.open(directory, MarkRecord.EMPTY).close();
    }

    void writeTerm(long term) throws IOException {
        Files.createDirectories(logDirectory());
        vote().write(term, "");
        for (Path parent = directory; parent != null && parent.startsWith(nodeDirectory); parent = parent.getParent()) {
            new FlushTarget(parent).flush();
        }
    }

    private Path joinMarker() {
        return directory.resolve("joined");
    }
}
