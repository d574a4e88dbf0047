package dev.stationmaster.gateway.management;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.http.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.LogicalType;

/// Reads request bodies. A value of another type than its field is refused and never turned into one that was not
/// meant; the refusal names field, value and what is expected. Absent and `null` are the same.
public final class Bodies {
    private static final int SHOWN_MAX = 60;
    private static final String NUMBER = "an integer";
    private static final String TEXT = "a string";
    private static final String FLAG = "true or false";
    private static final String LIST = "an array";
    private static final String OBJECT = "an object";

    private static final JsonMapper STRICT = Json.mapper()
            .rebuild()
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    texts -> texts.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            // A gap in a list is no value that anybody meant.
            .withConfigOverride(
                    List.class, lists -> lists.setNullHandling(JsonSetter.Value.forContentNulls(Nulls.FAIL)))
            .addHandler(new UnknownTimingFields())
            .build();

    private Bodies() {}

    /// @throws Refusal `INVALID` when the body is no such object
    public static <T> T read(Request request, Class<T> type) {
        try {
            T value = STRICT.readValue(request.body(), type);
            if (value != null) {
                return value;
            }
        } catch (MismatchedInputException e) {
            throw mismatch(request.body(), e, expected(e.getTargetType()));
        } catch (InputCoercionException e) {
            throw mismatch(request.body(), e, range(e.getTargetType()));
        } catch (ValueInstantiationException e) {
            // Our own records say in words what they do not take.
            throw Refusal.invalid(
                    e.getCause() instanceof IllegalArgumentException own
                            ? String.valueOf(own.getMessage())
                            : "The request body is invalid");
        } catch (JacksonException e) {
            if (e.getCause() instanceof Refusal refusal) {
                throw refusal;
            }
            throw Refusal.invalid("The request body is not valid JSON" + where(e.getLocation()));
        }
        throw Refusal.invalid("The request body must be a JSON object");
    }

    private static String where(@Nullable TokenStreamLocation place) {
        return place == null || place.getLineNr() < 1
                ? ""
                : " at line " + place.getLineNr() + ", column " + place.getColumnNr();
    }

    private static Refusal mismatch(byte[] body, JacksonException e, String expected) {
        if (body.length == 0) {
            return Refusal.invalid("The request body must be a JSON object");
        }
        JsonNode value = Json.mapper().readTree(body);
        StringBuilder field = new StringBuilder();
        for (JacksonException.Reference step : e.getPath()) {
            String name = step.getPropertyName();
            value = name == null ? value.path(step.getIndex()) : value.path(name);
            field.append(name == null ? "[" + step.getIndex() + "]" : (field.isEmpty() ? "" : ".") + name);
        }
        return wrong(field.isEmpty() ? "The request body" : field.toString(), value, expected);
    }

    private static String expected(Class<?> type) {
        if (type == String.class) {
            return TEXT;
        }
        if (type == Boolean.class || type == boolean.class) {
            return FLAG;
        }
        if (Number.class.isAssignableFrom(type) || type.isPrimitive()) {
            return NUMBER;
        }
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .map(word -> Json.mapper().valueToTree(word).asString())
                    .collect(Collectors.joining(", "));
        }
        return Collection.class.isAssignableFrom(type) ? LIST : OBJECT;
    }

    private static String range(Class<?> type) {
        boolean isInt = type == int.class || type == Integer.class;
        return NUMBER + " between " + (isInt ? Integer.MIN_VALUE : Long.MIN_VALUE) + " and "
                + (isInt ? Integer.MAX_VALUE : Long.MAX_VALUE);
    }

    private static Refusal wrong(String field, JsonNode value, String expected) {
        String json = value.toString();
        String shown = json.length() > SHOWN_MAX ? json.substring(0, SHOWN_MAX) + "…" : json;
        return Refusal.invalid(field + " is " + shown + " (expected: " + expected + ")");
    }

    /// @throws Refusal `INVALID` when the body is no JSON object
    public static ObjectNode object(Request request) {
        try {
            JsonNode json = Json.mapper().readTree(request.body());
            if (json instanceof ObjectNode object) {
                return object;
            }
        } catch (JacksonException _) {
            // Answered below like every other body that is none.
        }
        throw Refusal.invalid("Body params have to be in JSON format");
    }

    /// An object within the body, an empty one when absent.
    public static ObjectNode object(ObjectNode body, String name) {
        JsonNode value = body.path(name);
        if (isAbsent(value)) {
            return body.objectNode();
        }
        if (value instanceof ObjectNode object) {
            return object;
        }
        throw wrong(name, value, OBJECT);
    }

    /// `""` when absent.
    public static String text(ObjectNode body, String name) {
        JsonNode value = body.path(name);
        if (isAbsent(value)) {
            return "";
        }
        if (value.isString()) {
            return value.asString();
        }
        throw wrong(name, value, TEXT);
    }

    public static Optional<Boolean> flag(ObjectNode body, String name) {
        JsonNode value = body.path(name);
        if (isAbsent(value)) {
            return Optional.empty();
        }
        if (value.isBoolean()) {
            return Optional.of(value.asBoolean());
        }
        throw wrong(name, value, FLAG);
    }

    /// @param otherwise when absent
    public static long number(ObjectNode body, String name, long otherwise) {
        JsonNode value = body.path(name);
        return isAbsent(value) ? otherwise : number(name, value, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /// A number that fits into 32 bits.
    ///
    /// @param otherwise when absent
    public static int count(ObjectNode body, String name, int otherwise) {
        JsonNode value = body.path(name);
        return isAbsent(value) ? otherwise : (int) number(name, value, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /// Empty when absent.
    public static List<Long> numbers(ObjectNode body, String name) {
        List<Long> numbers = new ArrayList<>();
        for (JsonNode each : list(body, name)) {
            numbers.add(number(name, each, Long.MIN_VALUE, Long.MAX_VALUE));
        }
        return numbers;
    }

    /// Empty when absent.
    public static List<String> texts(ObjectNode body, String name) {
        List<String> texts = new ArrayList<>();
        for (JsonNode each : list(body, name)) {
            if (!each.isString()) {
                throw wrong(name, each, TEXT);
            }
            texts.add(each.asString());
        }
        return texts;
    }

    /// Empty when absent.
    public static List<ObjectNode> objects(ObjectNode body, String name) {
        List<ObjectNode> objects = new ArrayList<>();
        for (JsonNode each : list(body, name)) {
            if (!(each instanceof ObjectNode object)) {
                throw wrong(name, each, OBJECT);
            }
            objects.add(object);
        }
        return objects;
    }

    private static Iterable<JsonNode> list(ObjectNode body, String name) {
        JsonNode value = body.path(name);
        if (!isAbsent(value) && !value.isArray()) {
            throw wrong(name, value, LIST);
        }
        return value;
    }

    private static long number(String name, JsonNode value, long min, long max) {
        if (!value.isIntegralNumber()) {
            throw wrong(name, value, NUMBER);
        }
        if (!value.canConvertToLong() || value.longValue() < min || value.longValue() > max) {
            throw wrong(name, value, NUMBER + " between " + min + " and " + max);
        }
        return value.longValue();
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }
}
