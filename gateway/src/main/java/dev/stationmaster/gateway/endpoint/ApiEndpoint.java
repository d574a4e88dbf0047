package dev.stationmaster.gateway.endpoint;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The declaration of one route of the management API. Every factory requires a [Permission], and those for methods
/// that can change something also require an [AuditEvent]. Immutable.
///
/// @param <B> type of the request body, `Void` for none
/// @param <R> type of the JSON response, `Void` for another media type
/// @param path `{name}` matches one segment
/// @param errors statuses that callers should expect, besides 401 and 403
public record ApiEndpoint<B, R>(
        String method,
        String path,
        Permission permission,
        AuditEvent audit,
        String summary,
        List<Parameter> parameters,
        RequestContent<B> request,
        ResponseContent<R> response,
        List<Integer> errors) {

    public static final String JSON = "application/json";

    /// @param hasPayload whether the body holds a message, whose strings may contain any character
    public record RequestContent<B>(Class<B> type, String mediaType, boolean hasPayload) {}

    public record ResponseContent<R>(Class<R> type, List<String> mediaTypes) {}

    public static ApiEndpoint<Void, Void> get(String path, Permission permission) {
        return of("GET", path, permission, AuditEvent.NONE);
    }

    public static ApiEndpoint<Void, Void> post(String path, Permission permission, AuditEvent audit) {
        return of("POST", path, permission, audit);
    }

    public static ApiEndpoint<Void, Void> put(String path, Permission permission, AuditEvent audit) {
        return of("PUT", path, permission, audit);
    }

    public static ApiEndpoint<Void, Void> delete(String path, Permission permission, AuditEvent audit) {
        return of("DELETE", path, permission, audit);
    }

    private static ApiEndpoint<Void, Void> of(String method, String path, Permission permission, AuditEvent audit) {
        return new ApiEndpoint<>(
                method,
                path,
                permission,
                audit,
                "",
                List.of(),
                new RequestContent<>(Void.class, JSON, false),
                new ResponseContent<>(Void.class, List.of()),
                List.of());
    }

    public ApiEndpoint<B, R> summary(String text) {
        return new ApiEndpoint<>(method, path, permission, audit, text, parameters, request, response, errors);
    }

    /// Path parameters that are not listed are strings.
    public ApiEndpoint<B, R> parameters(Parameter... all) {
        return new ApiEndpoint<>(method, path, permission, audit, summary, List.of(all), request, response, errors);
    }

    public <T> ApiEndpoint<T, R> accepts(Class<T> type) {
        return accepts(JSON, type);
    }

    public <T> ApiEndpoint<T, R> accepts(String mediaType, Class<T> type) {
        return with(new RequestContent<>(type, mediaType, false), response);
    }

    /// A JSON body that holds a message.
    public <T> ApiEndpoint<T, R> acceptsPayload(Class<T> type) {
        return with(new RequestContent<>(type, JSON, true), response);
    }

    public <T> ApiEndpoint<B, T> returns(Class<T> type) {
        return with(request, new ResponseContent<>(type, List.of(JSON)));
    }

    /// A response that is not JSON.
    public ApiEndpoint<B, Void> produces(String... mediaTypes) {
        return with(request, new ResponseContent<>(Void.class, List.of(mediaTypes)));
    }

    public ApiEndpoint<B, R> errors(Integer... statuses) {
        return new ApiEndpoint<>(
                method, path, permission, audit, summary, parameters, request, response, List.of(statuses));
    }

    private <T, U> ApiEndpoint<T, U> with(RequestContent<T> newRequest, ResponseContent<U> newResponse) {
        return new ApiEndpoint<>(method, path, permission, audit, summary, parameters, newRequest, newResponse, errors);
    }

    /// Starts a client's request.
    ///
    /// @param pathValues one for each `{name}` of the path, in order
    public ApiCall<B, R> call(Object... pathValues) {
        String[] segments = path.split("/", -1);
        int count = 0;
        for (int i = 0; i < segments.length; i++) {
            if (segments[i].startsWith("{") && count++ < pathValues.length) {
                segments[i] = encode(pathValues[count - 1]);
            }
        }
        if (count != pathValues.length) {
            throw new IllegalArgumentException(this + " requires " + count + " path values, not " + pathValues.length);
        }
        return new ApiCall<>(this, String.join("/", segments), null);
    }

    static String encode(Object value) {
        return URLEncoder.encode(value.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
