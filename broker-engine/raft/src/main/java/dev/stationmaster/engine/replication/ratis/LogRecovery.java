package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.DamagedRaftLogException;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogGapException;
import dev.stationmaster.engine.replication.LogReplica.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs the Raft files of a replica before Ratis opens them, and decides whether the replica may vote. Ratis itself
/// refuses a torn write, and accepts a log that has lost its end.
final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    /// @param reason why the replica abstains; empty if it does not
    record Result(HighWaterMark mark, String reason) {}

    private LogRecovery() {}

    /// @throws LogGapException if the replica needs a snapshot
    /// @throws DamagedRaftLogException if the other members cannot refill it
    static Result run(RaftFiles files, Position checkpoint, int members, NodeConfig.Sync sync) throws IOException {
        if (SegmentFile.list(files.logDirectory()).isEmpty() && checkpoint.index() < 0) {
            files.create();
        }
        LogAssessment found = LogAssessment.of(files, checkpoint);
        ValidPrefix log = found.log();
        if (log.startsAfterCheckpoint()) {
            throw new LogGapException(files.group(), checkpoint.index(), log.firstIndex());
        }
        if (found.copied() && files.group().equals(GroupId.META) && members < files.clusterSize()) {
            // It would ask too few members, or elect itself.
            throw new DamagedRaftLogException(files.directory() + " is a copy from before the cluster grew from "
                    + members + " to " + files.clusterSize() + " nodes");
        }
        boolean alone = isOnlyVoter(files, log, members);
        Optional<String> damage = found.damage();
        if (alone && damage.isPresent()) {
            throw new DamagedRaftLogException(
                    "the only Raft log of group " + files.group() + " is damaged: " + damage.get());
        }
        repairConfiguration(files, log, checkpoint, members);
        // Ratis would not open the group if this file were damaged, or named other members than the node does.
        Files.deleteIfExists(files.bootstrapConfiguration());

        String reason = alone ? "" : found.lostEntries().orElse("");
        // The abstention must be durable before the repair removes the evidence.
        HighWaterMark mark = HighWaterMark.open(files.directory(), initialMark(found, !reason.isEmpty(), sync));
        try {
            repair(files, found);
            mark.onStored(log.last().index());
        } catch (IOException | RuntimeException e) {
            mark.close();
            throw e;
        }
        return new Result(mark, reason);
    }

    /// While the cluster is scaled or recovered, the voters are not yet the intended members.
    private static boolean isOnlyVoter(RaftFiles files, ValidPrefix log, int members) throws IOException {
        Set<RaftPeerId> voters = Stream.concat(
                        files.configuration().read().stream(), log.latestConfiguration().stream())
                .max(Comparator.comparingLong(LogEntryProto::getIndex))
                .stream()
                .map(LogEntryProto::getConfigurationEntry)
                .flatMap(latest -> Stream.concat(latest.getPeersList().stream(), latest.getOldPeersList().stream()))
                .map(peer -> RaftPeerId.valueOf(peer.getId()))
                .collect(Collectors.toSet());
        return (voters.contains(files.peerId()) ? voters.size() : members) == 1;
    }

    private static MarkRecord initialMark(LogAssessment found, boolean abstains, NodeConfig.Sync sync) {
        int flags = sync == NodeConfig.Sync.INTERVAL ? MarkRecord.SYNC_INTERVAL : 0;
        if (abstains) {
            flags |= MarkRecord.ENTRIES_LOST | (found.lostVote().isPresent() ? MarkRecord.VOTE_LOST : 0);
        }
        MarkRecord before = found.mark();
        return new MarkRecord(
                flags,
                Math.min(found.durableIndex(), found.log().last().index()),
                found.committedIndex(),
                before == null ? 0 : before.votedUpToTerm(),
                Provenance.UNKNOWN,
                Provenance.UNKNOWN,
                Provenance.UNKNOWN);
    }

    private static void repair(RaftFiles files, LogAssessment found) throws IOException {
        ValidPrefix log = found.log();
        if (log.tail() != SegmentFile.Tail.INTACT) {
            LOG.warn(
                    "[group {}] Truncating the Raft log: {} is {}",
                    files.group(),
                    log.describeEnd(),
                    log.tail() == SegmentFile.Tail.TORN ? "incomplete" : "damaged or missing");
        }
        if (found.damage().isPresent()) {
            log.setInvalidAside(files.damagedDirectory());
        }
        log.truncate(found.durableIndex());
        VoteFile.Vote vote = found.vote();
        if (vote == null || vote.term() < log.last().term()) {
            files.writeTerm(log.last().term());
        }
    }

    /// Without the file, Ratis takes the members from the log, or else from the node's configuration.
    private static void repairConfiguration(RaftFiles files, ValidPrefix log, Position checkpoint, int members)
            throws IOException {
        ConfigurationFile file = files.configuration();
        if (!Files.exists(file.path()) || file.read().isPresent()) {
            return;
        }
        LOG.warn("[group {}] {} is damaged and will be replaced", files.group(), file.path());
        // Ratis leaves an empty file on a full disk, which all members may share.
        boolean dispensable = members == 1 || checkpoint.index() < 0 || Files.size(file.path()) == 0;
        if (log.configuration().length > 0) {
            file.adopt(log.configuration());
        } else if (dispensable) {
            Files.delete(file.path());
        } else {
            throw new LogGapException(file.path() + " is damaged, and the log no longer has that entry");
        }
    }
}
