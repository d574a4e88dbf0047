package dev.stationmaster.engine.group;

import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.replication.GroupId;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/// How an origin reaches a group's leader on another node; implemented by the room `link`, over its log connection.
/// Thread-safe; no call blocks.
///
/// Promised: what one thread sends to one node arrives in that order, or the connection ended. Not promised: that it
/// arrives. The other node hands a batch to [GroupHost#onBatch] and sends what the reply callback gets back to this
/// node's [GroupHost#onBatchReply]. How much can be under way is bounded by the origins: 4 MB for each group and node.
public interface BatchTransport {
    /// @return false when there is no connection: nothing was sent, [GroupHost#onLinkUp] is awaited
    boolean sendBatch(int node, Batch batch);

    /// Hands a request to another node's [GroupHost#onRequest].
    ///
    /// @return false when there is no connection
    boolean sendRequest(int node, GroupId group, GroupRequest request);

    /// See [PeerRpc#predatesCalls].
    default boolean predatesCalls(int node) {
        return false;
    }

    /// Hands a call to another node's [PeerRpc#onCall]; see [PeerRpc#call].
    default CompletableFuture<byte[]> call(int node, String method, byte[] request) {
        return CompletableFuture.failedFuture(new IOException("node " + node + " is not connected"));
    }

    /// A node by itself: there is nobody to send to.
    BatchTransport NONE = new BatchTransport() {
        @Override
        public boolean sendBatch(int node, Batch batch) {
            return false;
        }

        @Override
        public boolean sendRequest(int node, GroupId group, GroupRequest request) {
            return false;
        }
    };
}
