package dev.stationmaster.engine.replication.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.jspecify.annotations.Nullable;

/// Tracks whether a sender's last request is a heartbeat that [MergedHeartbeats] may repeat. Thread-safe.
///
/// Each repetition needs a new offer from the sender's thread, so a sender that is blocked loses its follower as it
/// would without merging.
final class RepeatableHeartbeat {
    /// After about 5 s the sender uses its own connection again, which shows whether that still works.
    static final int REPEATS_MAX = 25;

    private final Runnable onResponse;

    // Guarded by `this`.
    private @Nullable AppendEntriesRequestProto heartbeat;
    private boolean accepted;
    private boolean offered;
    private boolean repeated;
    private int repeats;

    /// @param onResponse called when the follower has accepted a repetition
    RepeatableHeartbeat(Runnable onResponse) {
        this.onResponse = onResponse;
    }

    synchronized void onSending(AppendEntriesRequestProto request) {
        heartbeat = request.getEntriesCount() == 0 && request.hasPreviousLog() ? request : null;
        accepted = false;
        offered = false;
        repeated = false;
        repeats = 0;
    }

    /// Ends the repetitions until the sender's next heartbeat.
    synchronized void cancel() {
        heartbeat = null;
        repeated = false;
    }

    /// Whether the follower has accepted a repetition of the last request, and the sender may wait for another.
    synchronized boolean isRepeating() {
        return repeated;
    }

    synchronized void onReply(AppendEntriesReplyProto reply) {
        if (heartbeat != null
                && reply.getServerReply().getCallId()
                        == heartbeat.getServerRequest().getCallId()) {
            accepted = reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS
                    && reply.getFollowerCommit() >= heartbeat.getPreviousLog().getIndex();
        }
    }

    /// Allows one repetition if the follower has accepted the heartbeat and has committed up to `lastIndex`.
    synchronized void offer(long lastIndex) {
        offered = accepted
                && repeats < REPEATS_MAX
                && heartbeat != null
                && heartbeat.getPreviousLog().getIndex() == lastIndex;
    }

    synchronized @Nullable HeartbeatId takeOffer() {
        if (!offered || heartbeat == null) {
            return null;
        }
        offered = false;
        repeats++;
        return HeartbeatId.of(heartbeat);
    }

    /// Ignored after a later request, whose own response must show that the follower is reachable.
    synchronized void onRepeated(HeartbeatId id) {
        if (heartbeat != null && heartbeat.getServerRequest().getCallId() == id.callId()) {
            repeated = repeats < REPEATS_MAX;
            onResponse.run();
        }
    }
}
