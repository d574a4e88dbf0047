package dev.stationmaster.desktop.cli;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.RabbitMqFormat;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/// Reads and writes definitions as JSON. Comments and trailing commas are allowed; unknown and repeated fields are not,
/// because a misspelled setting would be ignored.
final class DefinitionsFile {

    private static final long BYTES_MAX = 8 << 20;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(
                    JsonReadFeature.ALLOW_JAVA_COMMENTS,
                    JsonReadFeature.ALLOW_YAML_COMMENTS,
                    JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .addMixIn(ClusterDefinitions.StationDefinition.class, WithRetentionOption.class)
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
            .build();

    /// See [#withRetentions].
    @JsonIgnoreProperties("retention")
    private interface WithRetentionOption {}

    private DefinitionsFile() {}

    /// Without the fields that are null.
    static JsonNode toTree(ClusterDefinitions definitions) {
        return MAPPER.valueToTree(definitions);
    }

    /// Starts a request with the file's definitions, which may be an export of RabbitMQ.
    ///
    /// @throws InvalidInputException naming the line and the field
    static DefinitionsRequest.Builder read(Path source) {
        String text = StandardStream.readText(source, BYTES_MAX);
        Path file = StandardStream.isDash(source) ? Path.of(StandardStream.INPUT) : source;
        JsonNode tree = parse(file, text);
        return RabbitMqFormat.matches(tree)
                ? DefinitionsRequest.builder()
                        .rabbitmq(MAPPER.treeToValue(tree, new TypeReference<Map<String, Object>>() {}))
                : DefinitionsRequest.builder()
                        .definitions(
                                withRetentions(file, tree, bind(file, text)).withRequiredVersion());
    }

    private static JsonNode parse(Path file, String text) {
        try {
            JsonNode tree = MAPPER.readTree(text);
            if (!tree.isObject()) {
                throw new InvalidInputException(file + " must contain a JSON object with stations, schemas or users");
            }
            return tree;
        } catch (JacksonException e) {
            throw new InvalidInputException(file + " is not valid JSON" + line(e) + ": " + e.getOriginalMessage(), e);
        }
    }

    private static ClusterDefinitions bind(Path file, String text) {
        try {
            return MAPPER.readValue(text, ClusterDefinitions.class);
        } catch (UnrecognizedPropertyException e) {
            String known = e.getKnownPropertyIds().stream()
                    .map(String::valueOf)
                    .sorted()
                    .collect(Collectors.joining(", "));
            throw new InvalidInputException(
                    file + ": unknown field " + field(e) + " (expected one of: " + known + ")", e);
        } catch (JacksonException e) {
            String expected = e instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null
                    ? " (expected: " + describe(mismatch.getTargetType()) + ")"
                    : "";
            throw new InvalidInputException(file + ": invalid value for " + field(e) + line(e) + expected, e);
        }
    }

    /// A station may have `"retention": "age=7d"`, as on the command line, in place of a type and a value.
    private static ClusterDefinitions withRetentions(Path file, JsonNode tree, ClusterDefinitions bound) {
        boolean isChanged = false;
        for (JsonNode station : tree.path("stations")) {
            if (!station.hasNonNull("retention")) {
                continue;
            }
            String place = file + ": station " + station.path("name").asString("");
            if (station.hasNonNull("retentionType") || station.hasNonNull("retentionValue")) {
                throw new InvalidInputException(place + " has retention as well as retentionType or retentionValue");
            }
            JsonNode given = station.path("retention");
            try {
                Retention retention = Retention.parse(given.isString() ? given.asString() : given.toString());
                station.asObject().put("retentionType", retention.type()).put("retentionValue", retention.value());
            } catch (ClusterException e) {
                throw new InvalidInputException(place + ": " + e.text().replace("--retention", "retention"), e);
            }
            isChanged = true;
        }
        return isChanged ? MAPPER.treeToValue(tree, ClusterDefinitions.class) : bound;
    }

    private static String describe(Class<?> type) {
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(value -> value.toString().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(", "));
        }
        if (Number.class.isAssignableFrom(type)) {
            return "an integer";
        }
        return type == Boolean.class
                ? "true or false"
                : type == String.class ? "a string" : type.isRecord() ? "an object" : "an array";
    }

    private static String field(JacksonException e) {
        return e.getPath().stream()
                .map(step ->
                        step.getPropertyName() == null ? "[" + step.getIndex() + "]" : "." + step.getPropertyName())
                .collect(Collectors.joining())
                .replaceFirst("^\\.", "");
    }

    private static String line(JacksonException e) {
        TokenStreamLocation location = e.getLocation();
        return location == null ? "" : " in line " + location.getLineNr();
    }
}
