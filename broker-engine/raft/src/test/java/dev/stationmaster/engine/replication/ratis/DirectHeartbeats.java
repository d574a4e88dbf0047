package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.HeartbeatChannel;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Carries merged heartbeats between servers in this process, in place of the link.
final class DirectHeartbeats {
    final AtomicInteger accepted = new AtomicInteger();
    final AtomicInteger lost = new AtomicInteger();

    /// Whether calls are lost without a response.
    volatile boolean dropping;

    private final Map<Integer, HeartbeatChannel.Receiver> receivers = new ConcurrentHashMap<>();

    HeartbeatChannel of(int sender) {
        return new HeartbeatChannel() {
            @Override
            public boolean isEnabled() {
                return receivers.size() > 1;
            }

            @Override
            public CompletableFuture<byte[]> send(int node, byte[] request) {
                Receiver receiver = receivers.get(node);
                if (dropping || receiver == null) {
                    lost.incrementAndGet();
                    return new CompletableFuture<>();
                }
                return receiver.onHeartbeats(sender, request).thenApply(DirectHeartbeats.this::count);
            }

            @Override
            public void register(Receiver receiver) {
                receivers.put(sender, receiver);
            }
        };
    }

    private byte[] count(byte[] results) {
        for (byte result : results) {
            if (result == HeartbeatReplay.ACCEPTED) {
                accepted.incrementAndGet();
            }
        }
        return results;
    }
}
