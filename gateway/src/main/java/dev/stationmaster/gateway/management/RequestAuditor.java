package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.audit.AuditTrail;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.watch.Picture;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// Writes the declared audit event of each request that changed something, or may have.
final class RequestAuditor {
    /// The station of an AMQP queue, or the group of an MQTT session, whose own name is not a legal one.
    private static final Pattern HASHED = Pattern.compile("(?<![\\w.-])[\\w.-]+[.-][0-9a-f]{16,32}(?![\\w-])");

    private final AuditTrail trail;

    RequestAuditor(AuditTrail trail) {
        this.trail = trail;
    }

    /// A call that was refused changed nothing.
    ///
    /// @param before the cluster before the call, which has the names of what the call deleted
    void onResponse(Request request, ApiEndpoint<?, ?> endpoint, Response response, Picture before) {
        int status = response.status();
        AuditEvent event = endpoint.audit();
        boolean isDone = status < 300;
        boolean isUnclear = status == 500 || status == 504;
        if ((isDone || isUnclear) && !event.equals(AuditEvent.NONE)) {
            trail.write(
                    event,
                    user(request),
                    request.head().address().getHostAddress(),
                    isDone,
                    fields(request, endpoint, response),
                    (text, station) -> withLabels(text, station, before));
        }
    }

    /// Each reader of a station sees its entries, so those reveal only its own name and those of its groups.
    private static boolean mayReveal(String name, String station, Picture picture) {
        return station.isEmpty()
                || name.equals(station)
                || picture.station(station).stream()
                        .flatMap(figures -> figures.groups().stream())
                        .anyMatch(group -> group.name().equals(name));
    }

    private static String withLabels(String text, String station, Picture picture) {
        return HASHED.matcher(text).replaceAll(name -> {
            if (!mayReveal(name.group(), station, picture)) {
                return name.group();
            }
            MqttSessionInfo session = picture.sample().sessions().byGroup().get(name.group());
            return Matcher.quoteReplacement(
                    session == null ? picture.queues().label(name.group()) : session.clientId() + " (MQTT)");
        });
    }

    private static String user(Request request) {
        return request.route().access() == Route.Access.TOKEN
                ? request.caller(Caller.class).username()
                : "";
    }

    /// Path parameters, else declared query parameters, else members of the body, which is read when the first of them
    /// is asked for.
    private static Function<String, List<String>> fields(
            Request request, ApiEndpoint<?, ?> endpoint, Response response) {
        JsonNode[] body = new JsonNode[1];
        return name -> {
            List<String> result = request.attributes().get(name);
            if (result != null) {
                return result;
            }
            if (name.startsWith(AuditEvent.RESPONSE)) {
                return response.body() instanceof Response.Body.Bytes(byte[] bytes)
                        ? values(parse(bytes), name.substring(AuditEvent.RESPONSE.length()))
                        : List.of();
            }
            if (request.route().path().contains("{" + name + "}")) {
                return List.of(request.pathValue(name));
            }
            if (endpoint.parameters().stream()
                    .anyMatch(parameter -> parameter.name().equals(name))) {
                return request.query(name).stream().toList();
            }
            if (body[0] == null) {
                body[0] = parse(request.body());
            }
            return values(body[0], name);
        };
    }

    private static List<String> values(JsonNode body, String name) {
        String[] path = name.split("\\.", 2);
        List<String> values = new ArrayList<>();
        JsonNode value = body.path(path[0]);
        if (path.length > 1) {
            value.forEach(item -> values.add(item.path(path[1]).asString("")));
            return values.stream().distinct().toList();
        }
        if (value.isArray()) {
            value.forEach(item -> values.add(item.asString("")));
        } else if (value.isValueNode() && !value.isNull()) {
            values.add(value.asString(""));
        }
        return values;
    }

    private static JsonNode parse(byte[] json) {
        if (TokenLimit.violation(json).isPresent()) {
            return MissingNode.getInstance();
        }
        try {
            return Json.mapper().readTree(json);
        } catch (JacksonException _) {
            return MissingNode.getInstance();
        }
    }
}
