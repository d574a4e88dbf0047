package dev.stationmaster.engine.group;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchBuilder;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.CommandLimits;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeCodec;
import dev.stationmaster.engine.replication.OutcomeHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// Commands of the leader itself: gathered during a turn of the loop, proposed at its end, never repeated. Confined
/// to the group loop.
final class LeaderCommands {
    /// In place of a node's number: no origin session, so nothing is repeated.
    static final int ORIGIN = 0;

    private static final int BATCH_BYTES = 256 * 1024;
    private static final Outcome LOST = new Outcome.Unknown(true, "this node is no longer the leader");
    private static final Outcome NOT_NOW = new Outcome.Unknown(false, "too many requests are in flight");

    private final GroupId group;
    private final Supplier<Proposer> proposer;
    private final Executor loop;
    private final BatchBuilder builder = new BatchBuilder();
    private final Map<Long, List<OutcomeHandler>> underWay = new HashMap<>();
    private long term;
    private long number;
    private boolean leading;

    LeaderCommands(GroupId group, Supplier<Proposer> proposer, Executor loop) {
        this.group = group;
        this.proposer = proposer;
        this.loop = loop;
    }

    void onLeaderReady(long newTerm) {
        leading = true;
        term = newTerm;
    }

    /// Every handler that waits learns that its command's fate is unknown.
    void onLeaderLost() {
        leading = false;
        List<List<OutcomeHandler>> lost = new java.util.ArrayList<>(underWay.values());
        underWay.clear();
        if (!builder.isEmpty()) {
            lost.add(builder.takeHandlers());
            builder.build(group, ORIGIN, 0, 0, 0, 0);
        }
        lost.forEach(handlers -> handlers.forEach(handler -> handler.onOutcome(LOST)));
    }

    /// @param lasting whether it must outlive a power cut
    void propose(byte[] command, byte[] payload, boolean lasting, OutcomeHandler handler) {
        if (!leading) {
            handler.onOutcome(LOST);
            return;
        }
        int bytes = command.length + payload.length;
        if (bytes > CommandLimits.BYTES_MAX) {
            handler.onOutcome(CommandLimits.refusal(command, bytes));
            return;
        }
        if (builder.bytes() + bytes > CommandLimits.BYTES_MAX) {
            flush();
        }
        builder.addRaw(command, payload, handler, 0);
        if (lasting) {
            builder.markLasting();
        }
        flushLarge();
    }

    private void flushLarge() {
        if (builder.bytes() >= BATCH_BYTES) {
            flush();
        }
    }

    /// Proposes what has gathered.
    void flush() {
        if (builder.isEmpty()) {
            return;
        }
        long mine = ++number;
        List<OutcomeHandler> handlers = builder.takeHandlers();
        Batch batch = builder.build(group, ORIGIN, term, mine, 0, handlers.size());
        underWay.put(mine, handlers);
        proposer.get().offer(batch, reply -> loop.execute(() -> onReply(mine, reply)));
    }

    private void onReply(long batchNumber, BatchReply reply) {
        List<OutcomeHandler> handlers = underWay.remove(batchNumber);
        if (handlers == null) {
            return;
        }
        if (reply.kind() != BatchReply.Kind.APPLIED) {
            Outcome outcome = reply.kind() == BatchReply.Kind.BUSY ? NOT_NOW : LOST;
            handlers.forEach(handler -> handler.onOutcome(outcome));
            return;
        }
        OutcomeCodec.Reader outcomes = new OutcomeCodec.Reader(reply.outcomes());
        handlers.forEach(handler -> handler.onOutcome(outcomes.next()));
    }
}
