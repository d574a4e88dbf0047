package dev.stationmaster.gateway.management;

import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.http.FieldText;
import dev.stationmaster.gateway.http.Request;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;

/// Applies [FieldText] to the strings of a JSON body, before permission rules or handlers look anything up by them.
final class BodyText {

    private BodyText() {}

    /// @throws Refusal `INVALID`, naming the field and the character, or for a body that exceeds the [TokenLimit]
    static void check(Request request, ApiEndpoint<?, ?> endpoint) {
        TokenLimit.violation(request.body()).ifPresent(text -> {
            throw Refusal.invalid("The request body " + text);
        });
        if (request.body().length == 0 || endpoint.request().hasPayload()) {
            return;
        }
        try (JsonParser parser = Json.mapper().createParser(request.body())) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_STRING) {
                    Optional<String> violation = FieldText.violation(field(parser), parser.getString());
                    if (violation.isPresent()) {
                        throw Refusal.invalid("Field " + violation.get());
                    }
                }
            }
        } catch (JacksonException _) {
            // The handler reports a malformed body, if it reads one at all.
        }
    }

    /// The elements of an array belong to the array's field.
    private static String field(JsonParser parser) {
        TokenStreamContext context = parser.streamReadContext();
        while (context.inArray()) {
            context = context.getParent();
        }
        return context.hasCurrentName() ? context.currentName() : "body";
    }
}
