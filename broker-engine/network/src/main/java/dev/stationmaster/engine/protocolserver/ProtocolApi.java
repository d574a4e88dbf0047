package dev.stationmaster.engine.protocolserver;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.stationclient.StationBackend;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/// Serves the JSON requests of the gateway and the supervisor to a protocol. Thread-safe.
public record ProtocolApi(StationBackend backend) {
    private static final Logger LOG = LoggerFactory.getLogger(ProtocolApi.class);

    /// @param handler runs on a virtual thread; the message of its exception becomes the response's `error`
    public <T> void serve(String subject, Class<T> requestType, Function<T, Object> handler) {
        backend.router().serve(subject, (request, from) -> {
            if (!from.internal()) {
                respond(request, Map.of("error", "only the gateway may send requests to " + subject));
                return;
            }
            Thread.ofVirtual().name("protocol-request").start(() -> {
                try {
                    respond(request, handler.apply(JsonMapper.shared().readValue(request.payload(), requestType)));
                } catch (RuntimeException e) {
                    LOG.debug("Request to {} failed", subject, e);
                    respond(request, Map.of("error", Objects.requireNonNullElse(e.getMessage(), e.toString())));
                }
            });
        });
    }

    /// Serves the other nodes' polls of this name. Call it once for each name.
    ///
    /// @param handler runs on a virtual thread
    public <Q, R> NodePoll<Q, R> poll(
            String name, Class<Q> requestType, Class<R> responseType, Function<Q, R> handler) {
        return new NodePoll<>(backend, name, requestType, responseType, handler);
    }

    /// Wraps each deletion of a station that this node carries out. Only one protocol may call it.
    ///
    /// @param handler as in `DeletionHook.set`
    public void aroundDeletions(BiFunction<String, BooleanSupplier, String> handler) {
        backend.operations().deletions().set(handler);
    }

    private void respond(Message request, Object response) {
        if (request.hasReply()) {
            backend.router()
                    .deliver(
                            request.reply(),
                            Message.of(request.reply(), JsonMapper.shared().writeValueAsBytes(response)));
        }
    }
}
