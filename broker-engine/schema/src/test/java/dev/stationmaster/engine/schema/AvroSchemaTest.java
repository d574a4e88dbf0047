package dev.stationmaster.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Avro schemas beyond the corpus: what is said of faults, types of other schemas, unions and their limits.
class AvroSchemaTest {
    private static SchemaText avro(String text) {
        return SchemaText.of(SchemaKind.AVRO, text);
    }

    private static SchemaText record(String fields) {
        return avro("{\"type\": \"record\", \"name\": \"R\", \"fields\": [\n" + fields + "]}");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String fault(SchemaText schema) {
        SchemaFault fault = catchThrowableOfType(SchemaFault.class, () -> Schemas.read(schema));
        assertThat(fault).isNotNull();
        String field = fault.field().isEmpty() ? "" : fault.field() + " ";
        return fault.line() + ":" + fault.column() + " " + field + fault.getMessage();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"name": "a"}                                    | 2:1 a field a is missing the attribute "type"
            {"name": "a", "type": "Later"}                   | 2:23 a type Later is not defined in this schema or in any registered schema
            {"name": "a", "type": ["int", "int"]}            | 2:31 a duplicate type in union: int
            {"name": "a", "type": []}                        | 2:23 a a union must have at least one branch
            {"name": "a", "type": {"type": "array"}}         | 2:23 a array is missing the attribute "items"
            {"name": "a", "type": {"type": "R"}}             | 2:32 a unknown type R; to refer to a named type, write "R" instead of an object
            {"name": "a", "type": {"type": "enum", "name": "E", "symbols": ["X", "X"]}} | 2:70 a duplicate enum symbol X
            {"name": "a", "type": "int", "order": 5}         | 2:39 a "order" must be ascending, descending or ignore
            {"name": "a", "type": ["null", "int"], "default": "x"} | 2:51 a invalid default for field a: "x" does not match the field's type
            {"name": "a", "type": "int",}                    | 2:29 the schema is not valid JSON: Unexpected character ('}' (code 125)): was expecting double-quote to start property name
            """)
    void tellsWhatIsWrongAndWhere(String field, String expected) {
        assertThat(fault(record(field))).isEqualTo(expected);
    }

    @Test
    void refusesWhatWouldTakeTooDeepACall() {
        assertThat(fault(avro("{\"type\": \"array\", \"items\": ".repeat(10_000))))
                .contains("nesting depth (201) exceeds the maximum allowed (200)");
    }

    @Test
    void takesTypesOfRegisteredSchemas() throws Exception {
        Map<String, String> others = Map.of(
                "price",
                "{\"type\": \"record\", \"name\": \"shop.Price\", \"fields\": [{\"name\": \"unit\", \"type\": \"Unit\"}]}",
                "unit",
                "{\"type\": \"enum\", \"name\": \"Unit\", \"namespace\": \"shop\", \"symbols\": [\"EUR\"]}",
                "other",
                "{\"type\": \"enum\", \"name\": \"R\", \"symbols\": [\"shop.Price\"]}");
        String text = record("{\"name\": \"price\", \"type\": \"shop.Price\"}").text();
        MessageSchema schema = Schemas.read(new SchemaText(SchemaKind.AVRO, text, "", others));
        assertThat(schema.judge(bytes("{\"price\": {\"unit\": \"EUR\"}}"))).isEmpty();
        assertThat(schema.judge(bytes("{\"price\": {\"unit\": \"USD\"}}")).orElseThrow())
                .isEqualTo(new Violation("symbols", "price.unit", "price.unit must be one of EUR, found USD"));
        assertThat(schema.forClients("order", 1).text()).contains("\"symbols\":[\"EUR\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"a": 1}                            | ok
            {"a": {"int": 1}}                   | ok
            {"a": {"string": "\\u00ff"}}        | ok
            {"a": {"bytes": "x"}}               | ok
            {"a": [{"a": 1}, {"a": null}]}      | ok
            {"a": {"array": [{"a": 1}]}}        | ok
            {"a": 1, "more": true}              | ok
            {}                                  | a is required but missing
            {"a": "\\u0100"}                    | a must be a byte string (characters U+0000 to U+00FF only)
            {"a": 2147483648}                   | a must be a 32-bit integer, found 2147483648
            {"a": [{"a": 1}, {"a": true}]}      | a[1].a must be null or an integer or a byte string or an array, found true
            {"a": {"array": [{"b": 1}]}}        | a[0].a is required but missing
            []                                  | the message must be an object, found an array
            {"a": 1                             | the message is not valid JSON: Unexpected end-of-input: expected close marker for Object
            """)
    void takesBothFormsOfUnions(String message, String verdict) throws Exception {
        MessageSchema schema = Schemas.read(
                record(
                        "{\"name\": \"a\", \"type\": [\"null\", \"int\", \"bytes\", {\"type\": \"array\", \"items\": \"R\"}]}"));
        assertThat(schema.judge(bytes(message)).map(Violation::text).orElse("ok"))
                .isEqualTo(verdict);
    }

    /// Each level may be of either record, so that the ways to read it double with each.
    @Test
    void givesUpOnMessagesThatCouldBeTooManyThings() throws Exception {
        MessageSchema schema = Schemas.read(
                record(
                        "{\"name\": \"a\", \"type\": [\"null\", \"R\", "
                                + "{\"type\": \"record\", \"name\": \"S\", \"fields\": [{\"name\": \"a\", \"type\": [\"R\", \"S\"]}]}]}"));
        String deep = "{\"a\": ".repeat(200) + "%s" + "}".repeat(200);
        assertThat(schema.judge(bytes(deep.formatted("null")))).isEmpty();
        assertThat(schema.judge(bytes(deep.formatted("5"))).orElseThrow().rule())
                .isEqualTo("time");
    }

    @Test
    void sendsClientsNoTypeThatTheyCanNotSend() throws Exception {
        MessageSchema schema =
                Schemas.read(record("{\"name\": \"a\", \"default\": \"x\", \"type\": [\"null\", \"bytes\", "
                        + "\"string\", {\"type\": \"fixed\", \"name\": \"F\", \"size\": 2}]}"));
        assertThat(schema.forClients("any", 1).text())
                .isEqualTo("{\"name\":\"R\",\"type\":\"record\",\"fields\":"
                        + "[{\"name\":\"a\",\"type\":[\"string\",\"null\"],\"default\":\"x\"}]}");
    }

    @Test
    void putsDifferencesToTheirFields() throws Exception {
        Comparison comparison = Schemas.compare(
                record("{\"name\": \"in\", \"type\": {\"type\": \"record\", \"name\": \"I\", \"fields\":"
                        + " [{\"name\": \"a\", \"type\": \"long\"}, {\"name\": \"same\", \"type\": \"int\"}]}}"),
                record("{\"name\": \"in\", \"type\": {\"type\": \"record\", \"name\": \"I\", \"fields\":"
                        + " [{\"name\": \"a\", \"type\": \"int\"}, {\"name\": \"same\", \"type\": \"int\"}]}}"));
        assertThat(comparison.differences())
                .containsExactly(
                        new Comparison.Difference(
                                "in.a",
                                true,
                                false,
                                "in.a cannot be read from old messages: writer type long is not compatible with reader type int"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0e046162000000         | 6: unexpected bytes after the end of the message
            0e046162000202020000   | 10: next is truncated
            0e0461620000           | {"id":7,"name":"ab","gaps":[],"next":null}
            0e00040000             | {"id":7,"name":"","gaps":[null,null],"next":null}
            0efeffffff07           | 1: name is truncated
            0e000004               | 3: next has union or enum index 2; expected 0 to 1
            0e0080897a             | 5: gaps has too many values for a payload of 5 bytes
            {"id":7,"name":5}      | 15: name must be a string, found 5
            """)
    void readsTheBinaryFormTooAndSaysWhereAMessageStopsFitting(String message, String expected) throws Exception {
        MessageSchema schema = Schemas.read(record("""
                {"name": "id", "type": "int"}, {"name": "name", "type": "string"},
                {"name": "gaps", "type": {"type": "array", "items": "null"}}, {"name": "next", "type": ["null", "R"]}
                """));
        String read;
        try {
            read = schema.readable(
                    message.startsWith("{") ? bytes(message) : HexFormat.of().parseHex(message));
        } catch (UnreadableException e) {
            read = e.position() + ": " + e.getMessage();
        }
        assertThat(read).isEqualTo(expected);
    }
}
