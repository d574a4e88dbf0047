package dev.stationmaster.gateway.endpoint;

import org.jspecify.annotations.Nullable;

/// A client's request to an [ApiEndpoint], created by [ApiEndpoint#call]. Immutable.
///
/// @param target the encoded path and query
public record ApiCall<B, R>(
        ApiEndpoint<B, R> endpoint, String target, @Nullable B body) {

    /// Adds a query parameter that the endpoint declares, unless the value is null.
    public ApiCall<B, R> query(Parameter parameter, @Nullable Object value) {
        if (endpoint.parameters().stream().noneMatch(declared -> declared.name().equals(parameter.name()))) {
            throw new IllegalArgumentException(endpoint + " has no parameter " + parameter.name());
        }
        if (value == null) {
            return this;
        }
        String separator = target.contains("?") ? "&" : "?";
        return new ApiCall<>(endpoint, target + separator + parameter.name() + "=" + ApiEndpoint.encode(value), body);
    }

    /// Adds a query parameter, unless the value is null or empty.
    public ApiCall<B, R> queryIfSet(Parameter parameter, @Nullable String value) {
        return query(parameter, value == null || value.isEmpty() ? null : value);
    }

    public ApiCall<B, R> body(B value) {
        return new ApiCall<>(endpoint, target, value);
    }
}
