package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationException;
import java.util.Map;
import java.util.function.Function;

/// Reports to the gateway why a request failed.
final class ApiErrors {
    private ApiErrors() {}

    /// Turns a [StationException] into a response with the fields `error` and `kind`.
    static <T> Function<T, Object> withKind(Function<T, Object> handler) {
        return request -> {
            try {
                return handler.apply(request);
            } catch (StationException e) {
                return Map.of(
                        "error",
                        String.valueOf(e.getMessage()),
                        "kind",
                        e.kind().name());
            }
        };
    }
}
