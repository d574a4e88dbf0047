package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.HeartbeatChannel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/// The follower's side of [MergedHeartbeats]: keeps the last heartbeat that each open replica has received, and hands
/// it to Ratis again when its leader asks for that. The response has one byte for each [HeartbeatId]. Thread-safe.
final class HeartbeatReplay implements ServerInterceptor, HeartbeatChannel.Receiver, AutoCloseable {
    static final byte ACCEPTED = 1;
    static final byte REFUSED = 0;

    /// Each other node has one call in flight. Further ones fail.
    private static final int WAITING_CALLS_MAX = 8;

    private final ToIntFunction<RaftPeerId> nodeOf;

    /// Has a key for each open replica.
    private final Map<UUID, Optional<Received>> lastHeartbeats = new ConcurrentHashMap<>();

    /// Ratis takes the replica's lock, which it also holds while it stores a vote.
    private final ExecutorService thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_CALLS_MAX),
            Thread.ofPlatform().daemon().name("raft heartbeat replay").factory());

    private volatile @Nullable RaftServerAsynchronousProtocol server;

    private record Received(HeartbeatId id, RaftPeerId leader, AppendEntriesRequestProto request) {

        /// @param other of the same group
        boolean matches(HeartbeatId other) {
            return id.term() == other.term() && id.callId() == other.callId();
        }
    }

    HeartbeatReplay(ToIntFunction<RaftPeerId> nodeOf) {
        this.nodeOf = nodeOf;
    }

    /// @param receiver the server to which gRPC hands its requests
    void setServer(RaftServerAsynchronousProtocol receiver) {
        server = receiver;
    }

    /// Starts to record for a group, and forgets what an earlier replica has received.
    void track(RaftGroupId group) {
        lastHeartbeats.put(group.getUuid(), Optional.empty());
    }

    void forget(RaftGroupId group) {
        lastHeartbeats.remove(group.getUuid());
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof AppendEntriesRequestProto request) {
                    record(request);
                }
                super.onMessage(message);
            }
        };
    }

    void record(AppendEntriesRequestProto request) {
        if (request.getEntriesCount() == 0 && request.hasPreviousLog()) {
            RaftPeerId leader = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
            Received received = new Received(HeartbeatId.of(request), leader, request);
            lastHeartbeats.replace(received.id().group(), Optional.of(received));
        }
    }

    @Override
    public CompletableFuture<byte[]> onHeartbeats(int fromNode, byte[] request) {
        try {
            return CompletableFuture.completedFuture(HeartbeatId.decode(request))
                    .thenComposeAsync(ids -> replayAll(fromNode, ids), thread);
        } catch (IllegalArgumentException | RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<byte[]> replayAll(int fromNode, List<HeartbeatId> ids) {
        CompletableFuture<byte[]> all = CompletableFuture.completedFuture(new byte[ids.size()]);
        for (int i = 0; i < ids.size(); i++) {
            int position = i;
            all = all.thenCombine(replay(fromNode, ids.get(i)), (results, accepted) -> {
                results[position] = accepted ? ACCEPTED : REFUSED;
                return results;
            });
        }
        return all;
    }

    /// A failure is only a refusal: the leader's own heartbeat follows, and Ratis reports the cause then.
    private CompletableFuture<Boolean> replay(int fromNode, HeartbeatId id) {
        Received last =
                lastHeartbeats.getOrDefault(id.group(), Optional.empty()).orElse(null);
        RaftServerAsynchronousProtocol receiver = server;
        if (receiver == null || last == null || !last.matches(id) || nodeOf.applyAsInt(last.leader()) != fromNode) {
            return CompletableFuture.completedFuture(false);
        }
        try {
            return receiver.appendEntriesAsync(last.request())
                    .handle((reply, failure) ->
                            failure == null && reply.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS);
        } catch (IOException | RuntimeException _) {
            return CompletableFuture.completedFuture(false);
        }
    }

    /// Does not interrupt the thread, which may be inside Ratis.
    @Override
    public void close() {
        lastHeartbeats.clear();
        thread.shutdown();
    }
}
