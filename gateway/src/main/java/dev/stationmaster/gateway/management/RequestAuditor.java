package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.audit.AuditTrail;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Writes the declared audit event of each request that changed something, or may have.
final class RequestAuditor {
    private final AuditTrail trail;

    RequestAuditor(AuditTrail trail) {
        this.trail = trail;
    }

    /// @param status of the answer; a call that was refused changed nothing
    void onResponse(Request request, ApiEndpoint<?, ?> endpoint, int status) {
        AuditEvent event = endpoint.audit();
        boolean isDone = status < 300;
        boolean isUnclear = status == 500 || status == 504;
        if ((isDone || isUnclear) && !event.equals(AuditEvent.NONE)) {
            trail.write(
                    event, user(request), request.head().address().getHostAddress(), isDone, fields(request, endpoint));
        }
    }

    private static String user(Request request) {
        return request.route().access() == Route.Access.TOKEN
                ? request.caller(Caller.class).username()
                : "";
    }

    /// Path parameters, else declared query parameters, else members of the body, which is read when the first of them
    /// is asked for.
    private static Function<String, List<String>> fields(Request request, ApiEndpoint<?, ?> endpoint) {
        JsonNode[] body = new JsonNode[1];
        return name -> {
            if (request.route().path().contains("{" + name + "}")) {
                return List.of(request.pathValue(name));
            }
            if (endpoint.parameters().stream()
                    .anyMatch(parameter -> parameter.name().equals(name))) {
                return request.query(name).stream().toList();
            }
            if (body[0] == null) {
                body[0] = body(request);
            }
            List<String> values = new ArrayList<>();
            JsonNode value = body[0].path(name);
            if (value.isArray()) {
                value.forEach(item -> values.add(item.asString("")));
            } else if (value.isValueNode() && !value.isNull()) {
                values.add(value.asString(""));
            }
            return values;
        };
    }

    private static JsonNode body(Request request) {
        if (TokenLimit.violation(request.body()).isPresent()) {
            return MissingNode.getInstance();
        }
        try {
            return Json.mapper().readTree(request.body());
        } catch (JacksonException _) {
            return MissingNode.getInstance();
        }
    }
}
