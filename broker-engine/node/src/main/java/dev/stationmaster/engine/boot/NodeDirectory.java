package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.GroupLayout;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.ratis.RaftFiles;
import dev.stationmaster.engine.storage.CheckpointFile;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.storage.GroupDirectories;
import dev.stationmaster.engine.storage.ObsoleteFiles;
import dev.stationmaster.engine.storage.PinnedFiles;
import dev.stationmaster.engine.storage.StagedFiles;
import dev.stationmaster.engine.storage.WholeFile;
import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.DurableFiles;
import dev.stationmaster.metadata.FileReplacement;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The directory of one node of a cluster, with the state of each group that the node is a member of.
final class NodeDirectory {
    /// Those of a cluster of any size.
    static final List<GroupId> ALL_GROUPS = new GroupLayout(List.of(1, 2, 3, 4, 5)).groups();

    private static final String REPLACED = "replaced";

    private final NodeConfig config;
    private final Path root;
    private final Supplier<Topology> topology;

    NodeDirectory(NodeConfig config) {
        this(config, () -> TopologyFile.read(config.directory()).orElseGet(() -> Topology.founding(config.members())));
    }

    /// @param topology used instead of the directory's own
    NodeDirectory(NodeConfig config, Supplier<Topology> topology) {
        this.config = config;
        this.root = config.directory();
        this.topology = topology;
    }

    private GroupLayout layout() {
        return topology.get().layout();
    }

    int node() {
        return config.node();
    }

    Path root() {
        return root;
    }

    /// Creates the directory if it is missing.
    ///
    /// @throws IOException also if it is not ours
    void claim() throws IOException {
        OwnedDirectory.claim(root, DirectoryKind.NODE);
        DurableFiles.createDirectories(root);
    }

    String diskId() {
        return config.members().stream()
                .filter(member -> member.node() == config.node())
                .findFirst()
                .orElseThrow()
                .diskId();
    }

    /// Creates the Raft state at the node's first start, and from then on requires it: a peer that has forgotten its
    /// votes and acknowledged entries could elect a leader that lacks them.
    ///
    /// @throws StartFailure if the node must not start as the peer that its disk id names
    void prepareStart() {
        DiskIdentity.check(root, diskId(), remedy());
        try {
            Topology stored = readTopology();
            if (stored.departs(node()) && stored.phase() == ScalePhase.DISCONNECTING) {
                throw new StartFailure(
                        "SM-NODE-REMOVED",
                        "Node " + node() + " was removed when the cluster was scaled down to " + stored.to()
                                + "; delete its data directory " + root);
            }
            createOrRequireRaftState();
            if (TopologyFile.read(root).isEmpty()) {
                TopologyFile.write(root, stored);
            }
            deleteDroppedGroups();
        } catch (IOException e) {
            throw new StartFailure("SM-DATA", "Failed to write to " + root + ": " + e, e);
        }
    }

    private Topology readTopology() {
        try {
            return topology.get();
        } catch (StartFailure unreadable) {
            // A failure to read may be temporary.
            throw unreadable.code().equals("SM-DATA") && !(unreadable.getCause() instanceof IOException)
                    ? new StartFailure("SM-RAFT-STATE-LOST", unreadable.getMessage() + "; " + remedy(), unreadable)
                    : unreadable;
        }
    }

    /// Creates the state of the replicas that `next` adds to this node, then stores `next`.
    ///
    /// @throws IOException also if a replica is missing that the node should have had before
    void prepare(Topology current, Topology next) throws IOException {
        GroupLayout layout = next.layout();
        List<GroupId> held = current.layout().groupsOf(node());
        boolean opensReplicas = next.phase() == ScalePhase.CONNECTING || next.phase() == ScalePhase.OPENING_GROUPS;
        for (GroupId group : layout.groupsOf(node())) {
            if (!held.contains(group)) {
                requireNoLeftovers(group);
            }
            if (held.contains(group) || raft(group).exist()) {
                continue;
            }
            if (!opensReplicas) {
                throw new IOException("the state of Raft group " + group + " is missing; " + remedy());
            }
            Files.createDirectories(streams(group));
            if (layout.replicas(group).joining().contains(node())) {
                raft(group).createJoining();
            } else if (!group.equals(ownGroup())) {
                raft(group).create();
            }
        }
        TopologyFile.write(root, next);
    }

    /// Deletes the files of groups in which a scaled cluster no longer has a replica on this node. They must be closed.
    void deleteDroppedGroups() throws IOException {
        Topology stored = topology.get();
        if (stored.epoch() == 0) {
            return;
        }
        List<GroupId> held = stored.layout().groupsOf(node());
        for (GroupId group : ALL_GROUPS) {
            if (!held.contains(group)) {
                StagedFiles snapshot = new StagedFiles(ownedStreams(group));
                snapshot.finishInstallation();
                snapshot.discard();
                PinnedFiles.releaseAll(ownedStreams(group));
                directoriesOf(group).forEach(NodeDirectory::deleteDurably);
            }
        }
    }

    private List<OwnedDirectory> directoriesOf(GroupId group) {
        return List.of(
                ownedStreams(group),
                raft(group).ownedDirectory(),
                GroupDirectories.node(root).resolve("log").resolve(group.name()));
    }

    /// A new group must not take the files of a dropped one for its own, also not after a power cut.
    private void requireNoLeftovers(GroupId group) throws IOException {
        for (OwnedDirectory owned : directoriesOf(group)) {
            Path directory = owned.path();
            if (ObsoleteFiles.isPending(directory)) {
                throw new IOException("the files of an earlier Raft group " + group + " in " + directory
                        + " cannot be deleted; close the program that has them open");
            }
            Path parent = Objects.requireNonNull(directory.getParent());
            if (Files.exists(parent)) {
                new FlushTarget(parent).flush();
            }
        }
    }

    /// A group of the same name may be created later, and must not find these files after a power cut.
    private static void deleteDurably(OwnedDirectory directory) {
        if (Files.exists(directory.path())) {
            ObsoleteFiles.deleteTree(directory);
            new FlushTarget(Objects.requireNonNull(directory.path().getParent())).flush();
        }
    }

    private void createOrRequireRaftState() throws IOException {
        boolean formed = DiskIdentity.formed(root).orElseGet(() -> Files.exists(root.resolve("raft")));
        if (!formed) {
            DiskIdentity.write(root, diskId(), false);
        }
        for (GroupId group : raftGroups()) {
            if (!formed) {
                raft(group).create();
            } else if (!raft(group).exist()) {
                throw new StartFailure(
                        "SM-RAFT-STATE-LOST",
                        "The state of Raft group " + group + " is missing from "
                                + raft(group).directory() + "; " + remedy());
            }
        }
        if (!DiskIdentity.formed(root).orElse(false)) {
            DiskIdentity.write(root, diskId(), true);
        }
        if (formed && holdsOwnGroup() && !Files.exists(streams(ownGroup()))) {
            markStreamsLost(List.of(ownGroup()));
        }
    }

    /// What the operator does about a node that has lost its state.
    String remedy() {
        if (config.network().peerTls().isPresent()) {
            return config.members().size() == 1
                    ? "create a new cluster and restore a backup, or run `stationmaster hosts recover`"
                    : "run `stationmaster hosts replace " + config.node() + "`";
        }
        return config.members().size() == 1
                ? "restore a backup, or run `stationmaster recover`"
                : "run `stationmaster node replace " + config.node() + "`";
    }

    /// The meta group and the groups of several nodes.
    List<GroupId> raftGroups() {
        return layout().groupsOf(config.node()).stream()
                .filter(group -> !group.equals(ownGroup()))
                .toList();
    }

    /// The group of the streams whose only replica is on this node.
    GroupId ownGroup() {
        return new GroupId("r1-" + config.node());
    }

    /// False on a node that has just joined or is about to depart.
    boolean holdsOwnGroup() {
        return layout().groupsOf(node()).contains(ownGroup());
    }

    RaftFiles raft(GroupId group) {
        return new RaftFiles(config, group);
    }

    /// Whether the files of the single-replica streams exist and belong to this cluster.
    boolean hasOwnGroup() {
        return Files.isDirectory(streams(ownGroup())) && !isOfAnotherCluster();
    }

    /// Also true if the directory cannot be read.
    boolean isOfAnotherCluster() {
        try {
            return !foreignGroups().isEmpty();
        } catch (IOException unreadable) {
            return true;
        }
    }

    /// The Raft directories of another cluster.
    private List<Path> foreignGroups() throws IOException {
        Set<Path> known =
                ALL_GROUPS.stream().map(group -> raft(group).directory()).collect(Collectors.toSet());
        return list(RaftFiles.root(config)).stream()
                .filter(found -> !known.contains(found))
                .toList();
    }

    /// How far the replica's checkpoint reaches; empty if it is damaged.
    Optional<Position> checkpoint(GroupId group) {
        if (!Files.exists(root.resolve("streams"))) {
            return Optional.of(Position.NONE);
        }
        try {
            new StagedFiles(ownedStreams(group)).finishInstallation();
            return Optional.of(new CheckpointFile(streams(group))
                    .read()
                    .map(content -> new Position(content.term(), content.index()))
                    .orElse(Position.NONE));
        } catch (UnsupportedFormatException newer) {
            throw new StartFailure("SM-DATA-VERSION", String.valueOf(newer.getMessage()), newer);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    /// Makes the node the only member of a group, with what it has stored. An unusable log is moved to `aside`.
    void continueAlone(GroupId group, Path aside) throws IOException {
        Position checkpoint = checkpoint(group).orElse(Position.NONE);
        Optional<Position> last = raft(group).lastPosition(checkpoint);
        if (last.isEmpty()) {
            move(raft(group).directory(), aside);
        } else {
            raft(group).keepValidPrefix(checkpoint, aside);
        }
        raft(group).makeOnlyMember(last.orElse(checkpoint));
    }

    /// Keeps the single-replica streams under the node's new disk id, or moves their remains to `aside`.
    void adoptOwnGroup(boolean keep, Path aside) throws IOException {
        if (!keep) {
            setAside(ownGroup(), aside);
            for (Path foreign : foreignGroups()) {
                move(foreign, aside);
            }
        } else if (Files.isDirectory(raft(ownGroup()).directory())) {
            // Earlier releases ran groups of one on Raft too.
            continueAlone(ownGroup(), aside);
        }
    }

    /// Moves all files of a group to `aside`.
    void setAside(GroupId group, Path aside) throws IOException {
        StagedFiles snapshot = new StagedFiles(ownedStreams(group));
        snapshot.finishInstallation();
        snapshot.discard();
        move(streams(group), aside);
        move(raft(group).directory(), aside);
        move(root.resolve("log").resolve(group.name()), aside);
    }

    /// Where a replacement keeps the old replicas until the new ones have joined.
    Path replaced() {
        return root.resolve(REPLACED);
    }

    boolean hasJoined() {
        return raftGroups().stream().allMatch(group -> raft(group).isVoter());
    }

    void deleteReplaced() {
        if (Files.exists(replaced())) {
            ObsoleteFiles.deleteTree(GroupDirectories.node(root).resolve(REPLACED));
        }
    }

    /// Whether the volume can hold new replicas as large as the old ones beside them.
    boolean hasSpaceBesideReplaced() throws IOException {
        if (!Files.exists(replaced())) {
            return true;
        }
        try (Stream<Path> paths = Files.walk(replaced())) {
            return paths.mapToLong(path -> path.toFile().length()).sum() < DiskReserve.freeBytes(root);
        }
    }

    /// Records that these groups may lack streams that the meta group lists.
    void markStreamsLost(List<GroupId> groups) throws IOException {
        String names = Stream.concat(groupsWithLostStreams().stream(), groups.stream())
                .distinct()
                .map(GroupId::name)
                .collect(Collectors.joining("\n"));
        ObsoleteFiles.reclaim(lostStreamsFile());
        WholeFile.write(lostStreamsFile(), names.getBytes(StandardCharsets.UTF_8));
    }

    List<GroupId> groupsWithLostStreams() throws IOException {
        if (!Files.exists(lostStreamsFile())) {
            return List.of();
        }
        List<String> names = Files.readAllLines(lostStreamsFile(), StandardCharsets.ISO_8859_1);
        return layout().groups().stream()
                .filter(group -> names.contains(group.name()))
                .toList();
    }

    void onStreamsRecreated() {
        ObsoleteFiles.delete(lostStreamsFile());
    }

    private Path lostStreamsFile() {
        return root.resolve("recreate-streams");
    }

    private OwnedDirectory ownedStreams(GroupId group) {
        return GroupDirectories.of(root, group.name());
    }

    private Path streams(GroupId group) {
        return root.resolve("streams").resolve(group.name());
    }

    private void move(Path source, Path aside) throws IOException {
        if (Files.exists(source)) {
            Path target = aside.resolve(root.relativize(source));
            Files.createDirectories(Objects.requireNonNull(target.getParent()));
            FileReplacement.move(source, target);
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isDirectory).toList();
        }
    }
}
