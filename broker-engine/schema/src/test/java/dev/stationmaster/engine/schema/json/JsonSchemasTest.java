package dev.stationmaster.engine.schema.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.UnreadableException;
import dev.stationmaster.engine.schema.Violation;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonSchemasTest {
    private static MessageSchema read(String text) throws SchemaFault {
        return JsonSchemas.read(SchemaText.of(SchemaKind.JSON, text.replace('\'', '"')));
    }

    private static Optional<Violation> judge(String schema, String message) throws SchemaFault {
        return read(schema).judge(message.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type': 'nonsense'}                          | 1 | 2  | unknown type "nonsense"; expected one of: object, array, string, boolean, null, integer, number
            {'properties': []}                            | 1 | 2  | properties must be an object whose values are schemas, found an array
            {'required': ['a', 'a']}                      | 1 | 20 | required has a duplicate entry "a"
            {'minLength': -1}                             | 1 | 2  | minLength must be a non-negative integer, found -1
            {'multipleOf': 0}                             | 1 | 2  | multipleOf must be a number greater than 0, found 0
            {'allOf': []}                                 | 1 | 2  | allOf must have at least one schema
            {'items': {'$ref': '#/$defs/a'}}              | 1 | 12 | cannot resolve reference #/$defs/a
            {'$ref': 'https://example.com/a.json'}        | 1 | 2  | cannot resolve reference https://example.com/a.json: no registered schema has that name or $id (remote schemas are not fetched)
            {'$schema': 'http://json-schema.org/draft-03/schema#'} | 1 | 2 | unsupported $schema http://json-schema.org/draft-03/schema#; supported drafts: 04, 06, 07, 2019-09, 2020-12
            {'pattern': '(a'}                             | 1 | 2  | "(a" is not a valid regular expression: unclosed group
            {'pattern': 'a**'}                            | 1 | 2  | "a**" is not a valid regular expression: nothing to repeat
            {'allOf': [{'$ref': '#'}]}                    | 1 | 1  | circular $ref causes infinite recursion
            []                                            | 0 | 0  | a schema must be an object, found an array
            ``                                            | 0 | 0  | the schema is empty
            """)
    void aFaultIsToldWithItsPlace(String schema, int line, int column, String text) {
        SchemaFault fault = catchThrowableOfType(SchemaFault.class, () -> read(schema));
        assertThat(fault).hasMessage(text);
        assertThat(fault.line()).isEqualTo(line);
        assertThat(fault.column()).isEqualTo(column);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'properties': {'amount': {'type': 'number'}}} | {'amount': 'x'} | type | amount | amount must be a number, found a string
            {'properties': {'amount': {'maximum': 5}}}     | {'amount': 5.5} | maximum | amount | amount must be at most 5, found 5.5
            {'multipleOf': 0.01}                           | 19.995 | multipleOf | `` | the message must be a multiple of 0.01, found 19.995
            {'items': {'required': ['id']}}                | [{'id': 1}, {}] | required | [1].id | [1].id is required but missing
            {'properties': {'per kg': {'items': {'type': 'integer'}}}} | {'per kg': [1, 'a']} | type | ["per kg"][1] | ["per kg"][1] must be an integer, found a string
            {'additionalProperties': false}                | {'b': 1} | additionalProperties | b | b is not allowed (additional property)
            {'type': 'string', 'format': 'date'}           | '2026-02-30' | format | `` | the message must be a date (such as 2026-01-02), found "2026-02-30"
            {'anyOf': [{'type': 'null'}, {'type': 'string'}]} | 5 | type | `` | the message must be a string or null, found 5
            {'anyOf': [{'type': 'null'}, {'type': 'string', 'minLength': 3}]} | 'ab' | minLength | `` | the message must have at least 3 characters, found 2
            {'oneOf': [{'properties': {'kind': {'const': 'a'}}}, {'properties': {'kind': {'const': 'b'}}, 'required': ['kg']}]} | {'kind': 'b'} | required | kg | kg is required but missing
            {'oneOf': [{'minimum': 5}, {'multipleOf': 7}]} | 3 | oneOf | `` | the message matches none of the 2 schemas in oneOf
            {'anyOf': [{'type': 'null'}, {'properties': {'a': {'const': 1}}, 'type': 'object'}]} | {'a': 2} | const | a | a must be 1, found 2
            {}                                             | {'a': 1,} | syntax | `` | the message is not valid JSON: expected a double-quoted property name, found } at line 1, column 9
            {}                                             | `` | syntax | `` | the message is not valid JSON: the payload is empty
            """)
    void aViolationReadsLikeASentence(String schema, String message, String rule, String field, String text)
            throws SchemaFault {
        assertThat(judge(schema, message)).contains(new Violation(rule, field, text));
    }

    @Test
    void whatIsPassedOverRefusesNothing() throws SchemaFault {
        assertThat(judge("{'x-owner': 5, 'format': 'quantity', 'nullable': 'yes', 'example': []}", "'any'"))
                .isEmpty();
        String olderDraft = "{'$schema': 'https://json-schema.org/draft-04/schema', 'const': 1, 'prefixItems': 7}";
        assertThat(judge(olderDraft, "2")).as("words of later drafts").isEmpty();
    }

    @Test
    void aTextThatNamesNoDraftMayUseTheWordsOfAll() throws SchemaFault {
        String schema =
                "{'definitions': {'n': {'minimum': 0, 'exclusiveMinimum': true}}, 'items': [{'$ref': '#/definitions/n'}],"
                        + " 'additionalItems': false, 'dependentRequired': {'a': ['b']}, 'dependencies': {'b': ['c']}}";
        assertThat(judge(schema, "[1]")).isEmpty();
        assertThat(judge(schema, "[0]")).isPresent();
        assertThat(judge(schema, "[1, 2]")).isPresent();
        assertThat(judge(schema, "{'a': 1}")).isPresent();
        assertThat(judge(schema, "{'b': 1}")).isPresent();
    }

    @Test
    void referencesLeadToRegisteredSchemasByNameAndByAddress() throws SchemaFault {
        Map<String, String> others = Map.of(
                "wagon", "{\"$defs\": {\"axles\": {\"type\": \"integer\"}}}",
                "crane", "{\"$id\": \"https://yard.example/crane\", \"type\": \"string\"}");
        String text =
                "{\"properties\": {\"a\": {\"$ref\": \"wagon#/$defs/axles\"}, \"b\": {\"$ref\": \"https://yard.example/crane\"}}}";
        MessageSchema schema = JsonSchemas.read(new SchemaText(SchemaKind.JSON, text, "", others));
        assertThat(schema.judge("{\"a\": 2, \"b\": \"x\"}".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
        assertThat(schema.judge("{\"a\": \"x\"}".getBytes(StandardCharsets.UTF_8)))
                .isPresent();
        assertThat(schema.judge("{\"b\": 2}".getBytes(StandardCharsets.UTF_8))).isPresent();
        String sent = schema.forClients("order", 1).text();
        assertThat(read(sent).judge("{\"b\": 2}".getBytes(StandardCharsets.UTF_8)))
                .as("clients have one text: " + sent)
                .isPresent();
    }

    @Test
    void aFaultInARegisteredSchemaNamesIt() {
        SchemaText text =
                new SchemaText(SchemaKind.JSON, "{\"$ref\": \"wagon\"}", "", Map.of("wagon", "{\n\"type\": 5}"));
        assertThatThrownBy(() -> JsonSchemas.read(text))
                .hasMessageStartingWith(
                        "error in referenced schema wagon at line 2: type must be a string or a non-empty array of strings, found 5");
    }

    @Test
    void whatTakesTooLongEndsByTheRuleOfTime() throws SchemaFault {
        String doubled = IntStream.range(0, 50)
                .mapToObj(i -> "'d%d': {'allOf': [{'$ref': '#/$defs/d%d'}, {'$ref': '#/$defs/d%d'}]}"
                        .formatted(i, i + 1, i + 1))
                .collect(Collectors.joining(", "));
        String chained = IntStream.range(0, 5000)
                .mapToObj(i -> "'d%d': {'$ref': '#/$defs/d%d'}".formatted(i, i + 1))
                .collect(Collectors.joining(", "));
        assertThat(rule("{'$ref': '#/$defs/d0', '$defs': {" + doubled + ", 'd50': {}}}", "1"))
                .isEqualTo("time");
        assertThat(rule("{'$ref': '#/$defs/d0', '$defs': {" + chained + ", 'd5000': {}}}", "1"))
                .isEqualTo("time");
        assertThat(rule("{'pattern': '^(a|aa)*\\\\1?b$'}", "'" + "a".repeat(60) + "!'"))
                .isEqualTo("time");
    }

    private static String rule(String schema, String message) throws SchemaFault {
        return judge(schema, message).map(Violation::rule).orElse("");
    }

    @Test
    void expressionsThatExplodeInJavaAreStillAnswered() throws SchemaFault {
        assertThat(rule("{'pattern': '^(?:(?:a|a)+)+b$'}", "'" + "a".repeat(60) + "!'"))
                .isEqualTo("pattern");
        assertThat(rule("{'pattern': '^(?:(?:a|a)+)+b$'}", "'" + "a".repeat(60) + "b'"))
                .isEmpty();
    }

    @Test
    void longAndDeepMessagesAreJudged() throws SchemaFault {
        String numbers =
                IntStream.range(0, 300_000).mapToObj(String::valueOf).collect(Collectors.joining(",", "[", "]"));
        assertThat(judge("{'items': {'type': 'integer', 'minimum': 0}, 'uniqueItems': true}", numbers))
                .isEmpty();
        String folders = "{'additionalProperties': {'anyOf': [{'type': 'null'}, {'$ref': '#'}]}}";
        assertThat(judge(folders, "{'a':".repeat(400) + "null" + "}".repeat(400)))
                .isEmpty();
        assertThat(rule(folders, "{'a':".repeat(4000) + "null" + "}".repeat(4000)))
                .isEqualTo("syntax");
    }

    @Test
    void onlyJsonIsReadable() throws Exception {
        MessageSchema schema = read("{'type': 'object'}");
        assertThat(schema.readable("{\"a\": 1}".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("{\"a\": 1}");
        UnreadableException fault = catchThrowableOfType(
                UnreadableException.class, () -> schema.readable("{\"a\": x}".getBytes(StandardCharsets.UTF_8)));
        assertThat(fault).hasMessage("the message is not valid JSON: unexpected token x");
        assertThat(fault.position()).isBetween(6, 7);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'properties': {'a': {}}} | {'properties': {'a': {'type': 'string'}}} | a must be a string in the new version, so old messages may be rejected
            {'required': ['a']} | {} | a is required in the old version, so old readers may reject new messages
            {'properties': {'a': {'enum': ['x', 'y']}}} | {'properties': {'a': {'enum': ['x']}}} | a must not be "y" in the new version, so old messages may be rejected
            {'minimum': 5} | {'minimum': 3} | the message must be at least 5 in the old version, so old readers may reject new messages
            {'items': {'type': 'integer'}} | {'items': {'type': 'integer', 'maximum': 9}} | [] must be at most 9 in the new version, so old messages may be rejected
            {'type': 'object', 'not': {'required': ['a']}} | {'type': 'object', 'not': {'required': ['a']}} | ``
            {'anyOf': [{'type': 'string'}, {'type': 'integer'}]} | {'type': ['integer', 'string']} | ``
            {'type': 'integer', 'exclusiveMinimum': 0} | {'type': 'integer', 'minimum': 1} | ``
            {'type': 'object', 'allOf': [{'required': ['a']}]} | {'type': 'object', 'required': ['a']} | ``
            """)
    void versionsDifferByWhatPasses(String older, String newer, String texts) throws SchemaFault {
        Comparison comparison = JsonSchemas.compare(
                SchemaText.of(SchemaKind.JSON, older.replace('\'', '"')),
                SchemaText.of(SchemaKind.JSON, newer.replace('\'', '"')));
        assertThat(comparison.differences().stream()
                        .map(Comparison.Difference::text)
                        .collect(Collectors.joining("; ")))
                .isEqualTo(texts);
    }
}
