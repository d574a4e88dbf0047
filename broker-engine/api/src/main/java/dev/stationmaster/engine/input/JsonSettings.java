package dev.stationmaster.engine.input;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads a JSON file that people edit into a record. Unknown, repeated, missing and mistyped fields are errors that
/// name the field; a component is optional if it is `@Nullable`. Errors never quote a string, which may be a secret.
///
/// In place of a string, a field may have `{"env": "NAME"}`, which stands for the value of that environment variable.
public final class JsonSettings {
    private static final int BYTES_MAX = 1 << 20;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private JsonSettings() {}

    /// @param type with components that are strings, integers, booleans, enums, lists and such records
    /// @throws InvalidInputException if the file cannot be read or does not match the type
    public static <T extends Record> T read(Path file, Class<T> type) {
        JsonNode tree;
        try {
            tree = JSON.readTree(TextFiles.read(file, BYTES_MAX));
        } catch (JacksonException cause) {
            String problem = String.valueOf(cause.getOriginalMessage()).startsWith("Duplicate")
                    ? "a field is repeated"
                    : "the file is not valid JSON";
            throw new InvalidInputException(problem + position(cause.getLocation()), cause);
        }
        resolveVariables(tree, Variables.verbatim(), "");
        check(tree, type, "");
        return JSON.treeToValue(tree, type);
    }

    private static void resolveVariables(JsonNode node, Map<String, String> environment, String prefix) {
        if (!(node instanceof ObjectNode object)) {
            return;
        }
        for (String name : List.copyOf(object.propertyNames())) {
            JsonNode value = object.get(name);
            if (value.size() != 1 || !value.path("env").isString()) {
                resolveVariables(value, environment, prefix + name + ".");
                continue;
            }
            String variable = value.get("env").asString();
            if (!environment.containsKey(variable)) {
                throw new InvalidInputException(
                        prefix + name + " refers to the environment variable " + variable + ", which is not set");
            }
            object.put(name, environment.get(variable));
        }
    }

    private static String position(@Nullable TokenStreamLocation at) {
        return at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
    }

    private static void check(JsonNode value, Type type, String path) {
        if (type instanceof ParameterizedType list) {
            require(value.isArray(), path, "a list");
            for (int index = 0; index < value.size(); index++) {
                check(value.get(index), list.getActualTypeArguments()[0], path + "[" + index + "]");
            }
        } else if (type instanceof Class<?> record && record.isRecord()) {
            require(value.isObject(), path, "an object");
            checkFields(value, record.getRecordComponents(), path.isEmpty() ? "" : path + ".");
        } else if (type instanceof Class<?> choice && choice.isEnum()) {
            List<String> names = Arrays.stream(choice.getEnumConstants())
                    .map(Object::toString)
                    .toList();
            require(value.isString() && names.contains(value.asString()), path, String.join(" or ", names));
        } else if (type == String.class) {
            require(value.isString(), path, "a string");
        } else if (type == boolean.class || type == Boolean.class) {
            require(value.isBoolean(), path, "true or false");
        } else {
            require(value.isInt(), path, "a whole number of at most " + Integer.MAX_VALUE + ", without quotes");
        }
    }

    private static void checkFields(JsonNode object, RecordComponent[] fields, String prefix) {
        List<String> names = Arrays.stream(fields).map(RecordComponent::getName).toList();
        for (String name : object.propertyNames()) {
            if (!names.contains(name)) {
                throw new InvalidInputException(
                        "unknown field " + prefix + name + " (expected: " + String.join(", ", names) + ")");
            }
        }
        for (RecordComponent field : fields) {
            if (object.hasNonNull(field.getName())) {
                check(object.get(field.getName()), field.getGenericType(), prefix + field.getName());
            } else if (!field.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                throw new InvalidInputException(prefix + field.getName() + " is missing");
            }
        }
    }

    private static void require(boolean holds, String path, String expected) {
        if (!holds) {
            throw new InvalidInputException((path.isEmpty() ? "the file" : path) + " must be " + expected);
        }
    }
}
