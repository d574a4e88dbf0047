package dev.stationmaster.engine.replication.ratis;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Passes a leader's requests to one replica so that its Raft configuration remains the latest one in its log.
///
/// Ratis 3.3 falls back to an earlier configuration, until the next election or restart, in three cases:
/// - An append replaces entries. Ratis adopts its configurations first, and the truncation then discards them.
/// - A repeated append discards all configurations from its first index on, although the log keeps later entries.
/// - A snapshot notification sets its configuration even if it is outdated.
///
/// Heartbeats may arrive at any time. The caller orders all other requests.
final class ConfigurationTracking {
    private final RaftServer server;

    /// Held for writing while configurations are appended, so that no heartbeat commits them meanwhile.
    private final ReadWriteLock commits = new ReentrantReadWriteLock();

    ConfigurationTracking(RaftServer server) {
        this.server = server;
    }

    CompletableFuture<AppendEntriesReplyProto> heartbeat(AppendEntriesRequestProto request) throws IOException {
        commits.readLock().lock();
        try {
            return server.appendEntriesAsync(request);
        } finally {
            commits.readLock().unlock();
        }
    }

    /// @param request has entries
    CompletableFuture<AppendEntriesReplyProto> append(RaftServer.Division division, AppendEntriesRequestProto request)
            throws IOException {
        TermIndex last = TermIndex.valueOf(request.getEntriesList().getLast());
        if (configurationIndex(division) > last.getIndex()
                && division.getRaftLog().contains(last)) {
            return acknowledge(request, last);
        }
        int position = firstConfigurationAfter(RaftLog.INVALID_LOG_INDEX, request);
        return position < 0
                ? server.appendEntriesAsync(request)
                : appendConfigurations(division, withoutCommitFrom(position, request));
    }

    InstallSnapshotReplyProto notifyOfSnapshot(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        InstallSnapshotRequestProto.Builder result = request.toBuilder();
        if (!request.hasLastRaftConfigurationLogEntryProto() || isOutdated(division, request)) {
            result.clearLastRaftConfigurationLogEntryProto();
        } else {
            // Ratis omits the term, by which ConfigurationFile orders entries. A leader's configuration has its term.
            result.getLastRaftConfigurationLogEntryProtoBuilder().setTerm(request.getLeaderTerm());
        }
        return server.installSnapshot(result.build());
    }

    /// A leader that is stepping down can send its successor's term.
    private static boolean isOutdated(RaftServer.Division division, InstallSnapshotRequestProto request) {
        long term = division.getInfo().getCurrentTerm();
        RaftPeerId leader = division.getInfo().getLeaderId();
        RaftPeerId sender = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        return request.getLeaderTerm() < term
                || (request.getLeaderTerm() == term && leader != null && !leader.equals(sender))
                || request.getLastRaftConfigurationLogEntryProto().getIndex() < configurationIndex(division);
    }

    /// Answers an append whose entries are all in the log. Ratis gets a heartbeat, which changes no entry.
    private CompletableFuture<AppendEntriesReplyProto> acknowledge(AppendEntriesRequestProto request, TermIndex last)
            throws IOException {
        AppendEntriesRequestProto heartbeat = request.toBuilder()
                .clearEntries()
                .setPreviousLog(last.toProto())
                .build();
        return server.appendEntriesAsync(heartbeat).thenApply(reply -> {
            AppendEntriesReplyProto.Builder result = reply.toBuilder().setIsHearbeat(false);
            if (reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                result.setMatchIndex(last.getIndex()).setNextIndex(last.getIndex() + 1);
            }
            return result.build();
        });
    }

    /// Appends the entries, then repeats the append from the first configuration that a truncation discarded.
    private CompletableFuture<AppendEntriesReplyProto> appendConfigurations(
            RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        commits.writeLock().lock();
        try {
            CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(request);
            int discarded = firstConfigurationAfter(configurationIndex(division), request);
            if (discarded < 0 || !division.getRaftLog().contains(TermIndex.valueOf(request.getEntries(discarded)))) {
                return reply;
            }
            return reply.thenCombine(server.appendEntriesAsync(suffix(discarded, request)), (first, _) -> first);
        } finally {
            commits.writeLock().unlock();
        }
    }

    private static long configurationIndex(RaftServer.Division division) {
        return division.getRaftConf().getLogEntryIndex();
    }

    /// The position in the request of the first configuration entry after a log index; -1 if there is none.
    private static int firstConfigurationAfter(long index, AppendEntriesRequestProto request) {
        for (int position = 0; position < request.getEntriesCount(); position++) {
            LogEntryProto entry = request.getEntries(position);
            if (entry.hasConfigurationEntry() && entry.getIndex() > index) {
                return position;
            }
        }
        return -1;
    }

    /// Ratis refuses to append a committed entry again. The leader's next request commits the rest.
    private static AppendEntriesRequestProto withoutCommitFrom(int position, AppendEntriesRequestProto request) {
        long commit =
                Math.min(request.getLeaderCommit(), request.getEntries(position).getIndex() - 1);
        return request.toBuilder().setLeaderCommit(commit).build();
    }

    /// Commits nothing: until the truncation is written, the flush index is that of the replaced entries.
    private static AppendEntriesRequestProto suffix(int position, AppendEntriesRequestProto request) {
        List<LogEntryProto> entries = request.getEntriesList();
        AppendEntriesRequestProto.Builder result = request.toBuilder()
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .clearEntries()
                .addAllEntries(entries.subList(position, entries.size()));
        if (position > 0) {
            result.setPreviousLog(TermIndex.valueOf(entries.get(position - 1)).toProto());
        }
        return result.build();
    }
}
