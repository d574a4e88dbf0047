package dev.stationmaster.engine.group;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Request and reply between the nodes of a cluster, over the authenticated link. Thread-safe; no call blocks.
public final class PeerRpc {
    private final BatchTransport transport;
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();

    /// Serves one method. Called on the link's event loop, so it must not block.
    @FunctionalInterface
    public interface Handler {
        CompletableFuture<byte[]> handle(int fromNode, byte[] request);
    }

    public PeerRpc(BatchTransport transport) {
        this.transport = transport;
    }

    /// Calls a method of another node. The future completes on any thread. It fails if the node is unreachable, does
    /// not know the method, fails to serve it, or does not answer within 10 s.
    public CompletableFuture<byte[]> call(int node, String method, byte[] request) {
        return transport.call(node, method, request);
    }

    /// Whether the node is connected and runs a release that takes no calls.
    public boolean predatesCalls(int node) {
        return transport.predatesCalls(node);
    }

    public void register(String method, Handler handler) {
        handlers.put(method, handler);
    }

    /// Serves a call of another node.
    public CompletableFuture<byte[]> onCall(int fromNode, String method, byte[] request) {
        Handler handler = handlers.get(method);
        if (handler == null) {
            return CompletableFuture.failedFuture(new IOException("unknown method " + method));
        }
        try {
            return handler.handle(fromNode, request);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
