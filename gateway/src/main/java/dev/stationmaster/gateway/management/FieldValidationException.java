package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.http.Response;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Invalid fields of a request to the Memphis.dev API, which reports them as an array with status 400.
final class FieldValidationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// @param reason name of the rule, with its parameter if it has one: `required`, `max=128`
    record Violation(String field, String reason) {}

    private final transient List<Violation> violations;

    FieldValidationException(List<Violation> violations) {
        super(violations.toString());
        this.violations = List.copyOf(violations);
    }

    /// Throws if any of the fields is absent, null, an empty string or zero.
    static void require(ObjectNode body, String... fields) {
        List<Violation> missing = Stream.of(fields)
                .filter(field -> isMissing(body.path(field)))
                .map(field -> new Violation(field, "required"))
                .toList();
        if (!missing.isEmpty()) {
            throw new FieldValidationException(missing);
        }
    }

    private static boolean isMissing(JsonNode value) {
        return value.isMissingNode()
                || value.isNull()
                || "".equals(value.stringValue(null))
                || (value.isInt() && value.intValue() == 0);
    }

    Response response() {
        return Response.json(400, Json.bytes(Map.of("message", violations)));
    }
}
