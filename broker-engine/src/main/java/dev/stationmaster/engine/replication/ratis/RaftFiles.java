package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.storage.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;

/// The files that Ratis 3.3 keeps for one group on one node. They may only be changed while the group is closed.
public final class RaftFiles {
    private final GroupId group;
    private final Path nodeDirectory;
    private final Path directory;
    private final RaftPeer self;

    public RaftFiles(NodeConfig config, GroupId group) {
        RaftNames names = new RaftNames(config);
        this.group = group;
        this.nodeDirectory = config.directory();
        this.directory = root(config).resolve(names.groupId(group).getUuid().toString());
        this.self = names.peer(config.node());
    }

    /// The parent of all groups' directories.
    public static Path root(NodeConfig config) {
        return config.directory().resolve("raft").resolve("groups");
    }

    public Path directory() {
        return directory;
    }

    /// Whether the file with the term and the vote exists.
    public boolean exist() {
        return Files.exists(current("raft-meta"));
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

    /// Whether this peer is a founding member or has applied a stable configuration that includes it.
    public boolean isVoter() {
        if (!exist() || !joinsExistingGroup()) {
            return exist();
        }
        try {
            RaftConfigurationProto stored = LogEntryProto.parseFrom(Files.readAllBytes(current("raft-meta.conf")))
                    .getConfigurationEntry();
            return stored.getOldPeersCount() == 0
                    && stored.getPeersList().stream()
                            .anyMatch(peer -> peer.getId().equals(self.getId().toByteString()));
        } catch (IOException notAddedYet) {
            return false;
        }
    }

    /// Reads the whole log.
    ///
    /// @return the last position of checkpoint and log together; empty if the log is damaged or does
    ///     not continue the checkpoint
    public Optional<Position> lastPosition(Position checkpoint) {
        Position[] last = {checkpoint};
        try {
            for (LogSegmentPath segment : new RaftGroupFiles(group, directory).segments()) {
                LogSegment.readSegmentFile(
                        segment.getPath().toFile(),
                        segment.getStartEnd(),
                        SizeInBytes.valueOf(RaftSettings.ENTRY_LIMIT),
                        CorruptionPolicy.EXCEPTION,
                        null,
                        entry -> last[0] = next(last[0], entry));
            }
            return Optional.of(last[0]);
        } catch (IOException | IllegalStateException unusable) {
            return Optional.empty();
        }
    }

    /// Makes this peer the only member of the group. The configuration takes the index after `last`, so it overrides
    /// those in the log, and the peer appends it there when it becomes leader.
    public void makeOnlyMember(Position last) throws IOException {
        writeTerm(last.term());
        LogEntryProto configuration = LogEntryProto.newBuilder()
                .setTerm(last.term())
                .setIndex(last.index() + 1)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(self.getRaftPeerProto()))
                .build();
        WholeFile.write(current("raft-meta.conf"), configuration.toByteArray());
    }

    private static Position next(Position last, LogEntryProto entry) {
        boolean conflicts = entry.getIndex() == last.index() && entry.getTerm() != last.term();
        if (conflicts || entry.getIndex() > last.index() + 1) {
            throw new IllegalStateException("entry " + entry.getIndex() + " does not follow " + last);
        }
        return entry.getIndex() <= last.index() ? last : new Position(entry.getTerm(), entry.getIndex());
    }

    private void writeTerm(long term) throws IOException {
        Files.createDirectories(directory.resolve("current"));
        WholeFile.write(current("raft-meta"), ("term=" + term + "\nvotedFor=\n").getBytes(StandardCharsets.UTF_8));
        for (Path parent = directory; parent != null && parent.startsWith(nodeDirectory); parent = parent.getParent()) {
            new FlushTarget(parent).flush();
        }
    }

    private Path joinMarker() {
        return directory.resolve("joined");
    }

    private Path current(String name) {
        return directory.resolve("current").resolve(name);
    }
}
