package dev.stationmaster.engine.group;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.worker.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Whether this replica leads its group, and what it needs to do so: the proposer, the lease and the leader's own
/// commands. Confined to the group loop unless a method says otherwise.
final class Leadership {
    private final GroupId group;
    private final int node;
    private final EventLoop events;
    private final LeaderCommands leaderCommands;
    private volatile @Nullable Proposer proposer;
    private @Nullable LeaderRight lease;
    private volatile boolean leading;

    /// Results of the leader's own commands. Reported after the effects, on which their handlers may rely.
    private List<EntryApplier.Result> ownResults = new ArrayList<>();

    Leadership(GroupId group, int node, EventLoop events) {
        this.group = group;
        this.node = node;
        this.events = events;
        this.leaderCommands = new LeaderCommands(group, this::proposer, events::runInLoop);
    }

    /// Called once, when the log is open.
    void attach(Proposer proposer, LeaderRight lease) {
        this.proposer = proposer;
        this.lease = lease;
    }

    /// From any thread.
    boolean isLeader() {
        return leading;
    }

    void begin(long term) {
        leaderCommands.onLeaderReady(term);
        if (lease != null) {
            lease.onLeaderReady();
        }
        proposer().onLeaderReady();
        leading = true;
    }

    void end() {
        leading = false;
        ownResults.clear();
        proposer().onLeaderLost();
        leaderCommands.onLeaderLost();
        if (lease != null) {
            lease.onLeaderLost();
        }
    }

    boolean mayServe(Runnable retry) {
        return lease != null && lease.mayServe(retry);
    }

    void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler) {
        leaderCommands.propose(command, payload, lasting, handler);
    }

    /// Proposes the commands collected during this turn.
    void flush() {
        leaderCommands.flush();
    }

    void proposeEmptyEntry() {
        if (leading) {
            proposer().tick();
        }
    }

    /// Proposes an origin's batch, or replies with the leader that the log knows. From any thread.
    void offerBatch(Batch batch, Consumer<BatchReply> reply, @Nullable ReplicatedLog open) {
        Proposer current = proposer;
        if (!leading || current == null) {
            int leader = open == null ? 0 : open.leader();
            BatchReply.Kind kind = leader == node ? BatchReply.Kind.BUSY : BatchReply.Kind.NOT_LEADER;
            reply.accept(BatchReply.of(batch, kind, leader));
            return;
        }
        current.offer(batch, reply);
    }

    /// Responds to the origins of an applied entry, and keeps the leader's own results for [#reportOwnResults].
    void onApplied(List<EntryApplier.Result> results) {
        if (leading) {
            Proposer current = proposer();
            for (EntryApplier.Result result : results) {
                if (result.origin() == LeaderCommands.ORIGIN) {
                    ownResults.add(result);
                } else {
                    current.onApplied(result);
                }
            }
        }
    }

    void reportOwnResults() {
        if (!ownResults.isEmpty()) {
            List<EntryApplier.Result> results = ownResults;
            ownResults = new ArrayList<>();
            results.forEach(result -> events.runTask(() -> proposer().onApplied(result)));
        }
    }

    /// From any thread.
    Stream<Worker> workers() {
        return Stream.ofNullable(proposer).map(Proposer::worker);
    }

    void stop() {
        if (proposer != null) {
            proposer.stop();
        }
    }

    Proposer proposer() {
        Proposer current = proposer;
        if (current == null) {
            throw new IllegalStateException("group " + group + " made a proposal before its log was open");
        }
        return current;
    }
}
