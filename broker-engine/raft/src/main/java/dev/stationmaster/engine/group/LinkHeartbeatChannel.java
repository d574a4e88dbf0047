package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.HeartbeatChannel;
import java.util.concurrent.CompletableFuture;

/// Sends merged heartbeats as calls over the link.
record LinkHeartbeatChannel(PeerRpc peers, FeatureLevel features) implements HeartbeatChannel {
    private static final String METHOD = "heartbeats";
    private static final int FEATURE_LEVEL = 6;

    @Override
    public boolean isEnabled() {
        return features.allows(FEATURE_LEVEL);
    }

    @Override
    public CompletableFuture<byte[]> send(int node, byte[] request) {
        return peers.call(node, METHOD, request);
    }

    @Override
    public void register(Receiver receiver) {
        peers.register(METHOD, receiver::onHeartbeats);
    }
}
