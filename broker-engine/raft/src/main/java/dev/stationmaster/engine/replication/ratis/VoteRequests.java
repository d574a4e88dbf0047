package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;

/// Sends vote requests, and reconnects to a peer that has been unreachable for a while. gRPC waits up to two minutes
/// between attempts to connect, and only a leader's sender resets that. A group without a leader would not notice for
/// that long that the missing member has returned. Thread-safe.
final class VoteRequests {
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(2);

    private final RaftServerRpc transport;
    private final Ticker ticker;
    private final Map<RaftPeerId, Long> unreachableSinceNanos = new ConcurrentHashMap<>();

    VoteRequests(RaftServerRpc transport, Ticker ticker) {
        this.transport = transport;
        this.ticker = ticker;
    }

    RequestVoteReplyProto send(RequestVoteRequestProto request) throws IOException {
        RaftPeerId peer = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
        try {
            RequestVoteReplyProto reply = transport.requestVote(request);
            unreachableSinceNanos.remove(peer);
            return reply;
        } catch (StatusRuntimeException e) {
            // A status that the peer sent has no cause.
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE && e.getCause() != null) {
                maybeReconnect(peer, e);
            }
            throw new IOException(e);
        }
    }

    private void maybeReconnect(RaftPeerId peer, Exception cause) {
        long now = ticker.nanos();
        long since = unreachableSinceNanos.computeIfAbsent(peer, _ -> now);
        if (now - since >= RECONNECT_INTERVAL.toNanos() && unreachableSinceNanos.remove(peer, since)) {
            transport.handleException(peer, cause, true);
        }
    }
}
