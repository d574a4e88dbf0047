package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.ParameterSource;
import dev.stationmaster.gateway.http.Request;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// An authorized request to an [ApiEndpoint]. Confined to the request's thread.
///
/// @param <B> the declared type of the body
public final class ApiRequest<B> implements ParameterSource {
    private final Request http;
    private final Class<B> bodyType;

    ApiRequest(Request http, Class<B> bodyType) {
        this.http = http;
        this.bodyType = bodyType;
    }

    Request http() {
        return http;
    }

    String pathValue(String name) {
        return http.pathValue(name);
    }

    @Override
    public Optional<String> parameter(String name) {
        return http.parameter(name);
    }

    /// @throws Refusal `INVALID` if the body does not match the declared type
    B body() {
        return Bodies.read(http, bodyType);
    }

    /// The body as a tree, for the Memphis.dev API, whose clients expect its error texts and defaults.
    ///
    /// @param required fields that must not be absent, null, an empty string or zero
    /// @throws FieldValidationException if one of them is
    ObjectNode json(String... required) {
        ObjectNode body = Bodies.object(http);
        FieldValidationException.require(body, required);
        return body;
    }

    /// [#body], with the errors of [#json] for a malformed body and missing fields.
    B compatBody(String... required) {
        json(required);
        return body();
    }

    /// Sets `{response.NAME}` of the audit event to a result that the response does not contain.
    void audit(String name, List<?> values) {
        http.attributes()
                .put(
                        AuditEvent.RESPONSE + name,
                        values.stream().map(String::valueOf).toList());
    }

    /// Replaces the value of `{field}` in the audit event.
    void auditAs(String field, String text) {
        http.attributes().put(field, List.of(text));
    }

    String user() {
        return http.caller(Caller.class).username();
    }

    /// The caller's current rights, by which queries filter their results.
    Rights rights() {
        return Caller.rights(http);
    }
}
