package dev.stationmaster.engine.schema.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.testing.TestRun;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Made-up schemas and messages: another validator has the same verdict, clients take what passes, and a comparison
/// never
/// promises what a message disproves.
class JsonSchemaPropertyTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String[] NAMES = {"a", "b", "ab"};
    private static final String[] VALUES = {
        "null", "true", "0", "1", "1.0", "2.5", "-3", "'a'", "'ab'", "''", "[]", "[1]", "[1, 1]", "['a', 2]", "{}"
    };
    private static final String[] RULES = {
        "'type': 'object'",
        "'type': ['integer', 'string']",
        "'type': 'number'",
        "'type': ['array', 'null']",
        "'minimum': 1",
        "'exclusiveMaximum': 2",
        "'multipleOf': 0.5",
        "'minLength': 1",
        "'pattern': '^a'",
        "'enum': [1, 'a', {'a': 1}]",
        "'const': 'ab'",
        "'minItems': 1",
        "'uniqueItems': true",
        "'required': ['a']",
        "'maxProperties': 1",
        "'dependentRequired': {'a': ['b']}",
    };
    private static final String[] PARTS = {
        "'properties': {'a': %s, 'b': %s}",
        "'patternProperties': {'^a': %s}",
        "'additionalProperties': %s",
        "'unevaluatedProperties': %s",
        "'propertyNames': %s",
        "'prefixItems': [%s, %s]",
        "'items': %s",
        "'contains': %s",
        "'unevaluatedItems': %s",
        "'allOf': [%s, %s]",
        "'anyOf': [%s, %s]",
        "'oneOf': [%s, %s]",
        "'not': %s",
        "'if': %s, 'then': %s, 'else': %s",
        "'dependentSchemas': {'b': %s}",
        "'$defs': {'x': %s}, '$ref': '#/$defs/x'",
    };

    private static final int ROUNDS = TestRun.repetitions(300, 10_000);

    private final Random seeds = new Random(TestRun.seed());

    private static String schema(Random random, int depth) {
        if (random.nextInt(12) == 0) {
            return String.valueOf(random.nextInt(4) > 0);
        }
        List<String> words = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            words.add(RULES[random.nextInt(RULES.length)]);
        }
        if (depth > 0 && random.nextInt(4) > 0) {
            String part = PARTS[random.nextInt(PARTS.length)];
            while (part.contains("%s")) {
                String inner = schema(random, depth - 1);
                int at = part.indexOf("%s");
                part = part.substring(0, at)
                        + inner.replace("'$defs'", "'other'").replaceAll(", '\\$ref': '[^']*'", "")
                        + part.substring(at + 2);
            }
            words.add(part);
        }
        return "{" + String.join(", ", words.stream().distinct().toList()) + "}";
    }

    private static String message(Random random, int depth) {
        if (depth == 0 || random.nextInt(3) == 0) {
            return VALUES[random.nextInt(VALUES.length)];
        }
        List<String> parts = new ArrayList<>();
        boolean isObject = random.nextInt(4) > 0;
        for (String name : NAMES) {
            if (random.nextInt(2) == 0) {
                parts.add((isObject ? "'" + name + "': " : "") + message(random, depth - 1));
            }
        }
        String all = String.join(", ", parts);
        return isObject ? "{" + all + "}" : "[" + all + "]";
    }

    private static String json(String text) {
        return JSON.readTree(text.replace('\'', '"')).toString();
    }

    private static SchemaText text(String schema) {
        return SchemaText.of(SchemaKind.JSON, schema);
    }

    @Test
    void anotherValidatorHasTheSameVerdictAndClientsAreLaxer() throws Exception {
        SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
        int passed = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long seed = seeds.nextLong();
            Random random = new Random(seed);
            String schema = json(schema(random, 2));
            MessageSchema own = JsonSchemas.read(text(schema));
            MessageSchema clients =
                    JsonSchemas.read(text(own.forClients("orders", 1).text()));
            Schema other = registry.getSchema(schema);
            for (int i = 0; i < 12; i++) {
                JsonNode message = JSON.readTree(json(message(random, 2)));
                byte[] payload = message.toString().getBytes(StandardCharsets.UTF_8);
                boolean isFitting = own.judge(payload).isEmpty();
                assertThat(isFitting)
                        .as("seed %d: %s by %s", seed, message, schema)
                        .isEqualTo(other.validate(message).isEmpty());
                if (isFitting) {
                    passed++;
                    assertThat(clients.judge(payload))
                            .as(
                                    "seed %d: %s by %s",
                                    seed, message, own.forClients("orders", 1).text())
                            .isEmpty();
                }
            }
        }
        assertThat(passed).as("messages that pass").isBetween(ROUNDS, 11 * ROUNDS);
    }

    @Test
    void aComparisonPromisesNothingThatAMessageDisproves() throws Exception {
        int promised = 0;
        for (int round = 0; round < 3 * ROUNDS; round++) {
            long seed = seeds.nextLong();
            Random random = new Random(seed);
            String one = json(schema(random, 2));
            String two = json(schema(random, 1));
            Comparison comparison = JsonSchemas.compare(text(one), text(two));
            if (!comparison.isBackward() && !comparison.isForward()) {
                continue;
            }
            promised++;
            MessageSchema older = JsonSchemas.read(text(one));
            MessageSchema newer = JsonSchemas.read(text(two));
            for (int i = 0; i < 60; i++) {
                byte[] payload = json(message(random, 2)).getBytes(StandardCharsets.UTF_8);
                boolean isOld = older.judge(payload).isEmpty();
                boolean isNew = newer.judge(payload).isEmpty();
                assertThat((isOld && !isNew && comparison.isBackward()) || (isNew && !isOld && comparison.isForward()))
                        .as(
                                "seed %d: %s disproves %s of %s and %s",
                                seed, new String(payload, StandardCharsets.UTF_8), comparison, one, two)
                        .isFalse();
            }
        }
        assertThat(promised).as("pairs with a promise").isGreaterThan(ROUNDS / 4);
    }

    @Test
    void aGlanceTakesNothingThatTheJudgeRefuses() throws Exception {
        String[] odd = {
            "-0",
            "-0.0",
            "2.0",
            "1e0",
            "0.99999999999999999999",
            "12345678901234567890",
            "1E+400",
            "false",
            "'\\u0061'",
            "'a\\'\\\\'",
            "'é€😀'",
            "'a text of more than eight bytes'",
            "{'a': 1, 'a': 'a'}",
            "{'\\u0061': 0}"
        };
        byte[] signs = "\"\\{}[],:.-+e01 \n\0aé".getBytes(StandardCharsets.UTF_8);
        int taken = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long seed = seeds.nextLong();
            Random random = new Random(seed);
            String schema = json(schema(random, 2));
            JsonMessageSchema own = (JsonMessageSchema) JsonSchemas.read(text(schema));
            for (int i = 0; i < 60; i++) {
                byte[] payload = message(random, 2)
                        .replace("true", odd[random.nextInt(odd.length)])
                        .replace('\'', '"')
                        .getBytes(StandardCharsets.UTF_8);
                if (i % 2 == 0) {
                    payload[random.nextInt(payload.length)] = signs[random.nextInt(signs.length)];
                } else if (i % 5 == 0) {
                    payload = Arrays.copyOf(payload, random.nextInt(payload.length));
                }
                if (Glance.surelyFits(own.outline(), payload)) {
                    taken++;
                    assertThat(own.judgeTree(payload))
                            .as("seed %d: %s by %s", seed, new String(payload, StandardCharsets.UTF_8), schema)
                            .isEmpty();
                }
            }
        }
        assertThat(taken).as("messages taken at a glance").isGreaterThan(3 * ROUNDS);
    }

    /// Whatever byte of a message without blanks, or with those of Python, is changed or left out, and wherever it
    /// ends.
    @Test
    void whatIsWrittenAsUsualIsJudgedAsAllElse() throws Exception {
        String[] rules = {
            "{}",
            "false",
            "{'type': 'integer', 'minimum': 10}",
            "{'exclusiveMinimum': 1, 'maximum': 100}",
            "{'exclusiveMaximum': 10}",
            "{'maximum': 99}",
            "{'multipleOf': 2}",
            "{'enum': [1, 'ab']}",
            "{'not': {'const': 10}}",
            "{'type': 'string', 'minLength': 2, 'maxLength': 3}",
            "{'pattern': '^a'}",
            "{'pattern': '^[a-c]{2}$'}",
            "{'pattern': '^[a-d]{2,3}$'}",
            "{'pattern': '^[0-9a-]+$'}",
            "{'pattern': '^[a-z]*$', 'maxLength': 3}",
            "{'format': 'date'}"
        };
        for (String rule : rules) {
            String schema = json(
                    "{'items': {'required': ['a', 'second_one'], 'properties': {'a': %s, 'b': {}, 'second_one': %s}}}"
                            .formatted(rule, rule));
            JsonMessageSchema own = (JsonMessageSchema) JsonSchemas.read(text(schema));
            for (String value :
                    "1 10 100 9.5 99.5 1234567 123456.75 12345678 'a' 'ab' 'abcd' '2026-02-28'".split(" ")) {
                String message = "[{'a':%1$s,'b':1,'second_one':%1$s},{'a': %1$s, 'second_one': %1$s},0]"
                        .formatted(value)
                        .replace('\'', '"');
                byte[] whole = message.getBytes(StandardCharsets.UTF_8);
                assertThat(Glance.surelyFits(own.outline(), whole))
                        .as("%s by %s", message, schema)
                        .isEqualTo(own.judgeTree(whole).isEmpty());
                for (String damaged : damaged(message)) {
                    byte[] payload = damaged.getBytes(StandardCharsets.ISO_8859_1);
                    if (Glance.surelyFits(own.outline(), payload)) {
                        assertThat(own.judgeTree(payload))
                                .as("%s by %s", damaged, schema)
                                .isEmpty();
                    }
                }
            }
        }
    }

    private static List<String> damaged(String message) {
        List<String> all = new ArrayList<>();
        for (int at = 0; at < message.length(); at++) {
            all.add(message.substring(0, at));
            all.add(message.substring(0, at) + message.substring(at + 1));
            for (char sign : "\"\\{},:./-eE09 \0a°ÿ".toCharArray()) {
                all.add(message.substring(0, at) + sign + message.substring(at + 1));
                all.add(message.substring(0, at) + sign + message.substring(at));
            }
        }
        return all;
    }

    @Test
    void aTimeIsWhatItsExpressionSays() {
        Pattern time = Pattern.compile(
                "(?:[01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d(?:\\.\\d{1,30})?(?:Z|[+-](?:[01]\\d|2[0-3]):[0-5]\\d)");
        for (String good :
                List.of("23:59:59Z", "03:04:05.1Z", "19:04:05+23:30", "03:04:05." + "1".repeat(30) + "-01:00")) {
            for (int at = 0; at < good.length(); at++) {
                for (String other : List.of("", "0", "2", "4", "6", "11", ":", ".", "/", "+", "Z")) {
                    for (String rest : List.of("", good.substring(at + 1))) {
                        String text = good.substring(0, at) + other + rest;
                        assertThat(Format.TIME.fits(text))
                                .as(text)
                                .isEqualTo(time.matcher(text).matches());
                    }
                }
            }
        }
    }

    @Test
    void namesOfAnyLengthAreToldApartInAnyOrder() throws Exception {
        for (int length = 1; length < 44; length++) {
            String name = "n".repeat(length);
            JsonMessageSchema own =
                    (JsonMessageSchema) JsonSchemas.read(text(json("{'required': ['" + name + "', 'z']}")));
            for (String form :
                    List.of("{\"%s\":1,\"z\":1}", "{\"%s\":1,\"z\":\"far from the end\"}", "{\"z\":1,\"%s\" :1}")) {
                for (String sent : List.of(name, name + "n", name.substring(1), name.substring(1) + "m")) {
                    assertThat(Glance.surelyFits(
                                    own.outline(), form.formatted(sent).getBytes(StandardCharsets.UTF_8)))
                            .as("%s for %s", sent, name)
                            .isEqualTo(sent.equals(name));
                }
            }
        }
    }

    @Test
    void eachRequiredPropertyIsMissedHoweverManyThereAre() throws Exception {
        for (int count : new int[] {33, 64, 65, 90}) {
            List<String> names =
                    IntStream.range(0, count).mapToObj(i -> "'p" + i + "'").toList();
            for (List<String> required : List.of(names, names.subList(count - 3, count))) {
                JsonMessageSchema own = (JsonMessageSchema) JsonSchemas.read(
                        text(json("{'required': %s, 'properties': %s}".formatted(required, object(names, "{}")))));
                assertThat(own.judge(bytes(object(names, "1")))).isEmpty();
                for (String absent : names) {
                    String message = object(
                            names.stream().filter(name -> !name.equals(absent)).toList(), "1");
                    assertThat(own.judge(bytes(message)).isPresent())
                            .as("%s of %d", absent, count)
                            .isEqualTo(required.contains(absent));
                }
            }
        }
    }

    private static String object(List<String> names, String value) {
        return names.stream().map(name -> name + ":" + value).collect(Collectors.joining(",", "{", "}"));
    }

    private static byte[] bytes(String message) {
        return message.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aPlainTextEndsAtTheSameBytesInEachPlace() {
        for (int sign = 0; sign < 256; sign++) {
            boolean ends = sign < ' ' || sign == '"' || sign == '\\' || sign > 127;
            for (int at = 0; at < 12; at++) {
                byte[] text = " !#[]~ !#[]~".getBytes(StandardCharsets.US_ASCII);
                text[at] = (byte) sign;
                assertThat(Spellings.plainEnd(text, 0)).as("byte %d", sign).isEqualTo(ends ? at : text.length);
            }
        }
    }
}
