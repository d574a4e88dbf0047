package dev.stationmaster.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Protobuf schemas beyond the corpus: what is said of faults, imports, bytes that are no message, and updates.
class ProtobufSchemaTest {
    private static final String ORDER = """
            syntax = "proto3";
            message Order {
              message Line { string article = 1; int32 count = 2; repeated sint32 shelves = 3; }
              string id = 1;
              repeated Line lines = 2;
              map<string, Line> spare = 3;
              fixed32 crc = 4;
            }
            """;

    private static SchemaText proto3(String rest) {
        return SchemaText.of(SchemaKind.PROTOBUF, "syntax = \"proto3\";\n" + rest);
    }

    private static SchemaText proto2(String rest) {
        return SchemaText.of(SchemaKind.PROTOBUF, "syntax = \"proto2\";\n" + rest);
    }

    private static byte[] hex(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message A { strin a = 1; }                      | 2:13 A.a strin is not defined
            message A { map<string, B> a = 1; }             | 2:13 A.a B is not defined
            message A { google.protobuf.Timestamp a = 1; }  | 2:13 A.a google.protobuf.Timestamp is not defined; add import "google/protobuf/timestamp.proto"
            message A { string a = 19500; }                 | 2:13 A.a field a uses number 19500, but 19000 to 19999 are reserved for the Protobuf library
            message A { reserved 2 to 4; string a = 3; }    | 2:30 A.a field a uses reserved number 3
            message A { reserved "a"; string a = 3; }       | 2:27 A.a field name a is reserved
            message A { string a = 1; int32 a = 2; }        | 2:27 A.a A.a is already defined at line 2
            message A { string a = 1 [packd = true]; }      | 2:27 packd unknown option packd
            message A { string a = 1 [(own) = true]; }      | 2:28 own option (own) is not defined
            message A { map<double, int32> a = 1; }         | 2:13 a map keys must be of a string, integer or bool type, found double
            enum E { B = 1; } message A { E e = 1; }        | 2:10 B the first enum value must be 0 in proto3, found B = 1
            enum E { B = 0; } enum F { B = 0; } message A{} | 2:28 B B is already defined at line 2
            message A { oneof a { } }                       | 2:13 A oneof a must have at least one field
            mesage A { }                                    | 2:1 unexpected "mesage"
            message A { string a = 1;                       | 3:1 unexpected end of file
            enum E { B = 0; }                               | 0:0 the schema defines no message, so it can only be imported by other schemas
            """)
    void tellsWhatIsWrongAndWhere(String text, String expected) {
        assertThat(fault(proto3(text))).isEqualTo(expected);
    }

    private static String fault(SchemaText schema) {
        SchemaFault fault = catchThrowableOfType(SchemaFault.class, () -> Schemas.read(schema));
        assertThat(fault).isNotNull();
        String field = fault.field().isEmpty() ? "" : fault.field() + " ";
        return fault.line() + ":" + fault.column() + " " + field + fault.getMessage();
    }

    @Test
    void refusesWhatWouldTakeTooDeepACall() {
        assertThat(fault(proto3("message A {".repeat(10_000)))).contains("nesting depth 65 exceeds the limit of 64");
    }

    @Test
    void importsRegisteredSchemasByName() throws Exception {
        Map<String, String> others = Map.of(
                "berth", "syntax = \"proto3\"; package port; message Berth { int32 id = 1; }",
                "self", "syntax = \"proto3\"; import \"self\"; message Self { }",
                "bad", "syntax = \"proto3\";\nmessage Bad { Nothing a = 1; }");
        for (String path : new String[] {"berth", "berth.proto"}) {
            SchemaText schema = importing(path, others);
            assertThat(Schemas.read(schema).readable(hex("0a020807"))).isEqualTo("{\"berth\":{\"id\":7}}");
        }
        assertThat(fault(importing("self", others))).contains("import cycle: self imports itself");
        assertThat(fault(importing("bad", others)))
                .isEqualTo("2:1 bad error in imported file bad at line 2: Nothing is not defined");
        assertThat(fault(importing("berths", others))).startsWith("2:1 berths import \"berths\" not found");
    }

    private static SchemaText importing(String path, Map<String, String> others) {
        String text = "syntax = \"proto3\";\nimport \"" + path + "\"; message Call { port.Berth berth = 1; }";
        return new SchemaText(SchemaKind.PROTOBUF, text, "", others);
    }

    @Test
    void takesNamedMessagesWithAndWithoutTheirPackage() throws Exception {
        String text = "syntax = \"proto3\"; package port; message A { } message B { int32 b = 1; }";
        for (String name : new String[] {"B", "port.B"}) {
            SchemaText schema = new SchemaText(SchemaKind.PROTOBUF, text, name, Map.of());
            assertThat(Schemas.read(schema).messages()).containsExactly("B", "A");
        }
        assertThat(fault(new SchemaText(SchemaKind.PROTOBUF, text, "C", Map.of())))
                .isEqualTo("0:0 C message C is not defined; expected one of: A, B");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1202100512020e00   | wire     | lines[1].article | lines[1].article is not valid Protobuf: invalid wire type 6
            1202100512024900   | wire     | lines[1] | lines[1] is truncated: expected 8 bytes, found 1
            1200120312010a     | type     | lines[1].count | lines[1].count must be int32, found a length-delimited value
            0801               | type     | id       | id must be a string, found a varint
            0a01ff             | type     | id       | id must be a UTF-8 string, found invalid UTF-8
            1a050a016b1205     | wire     | spare[0].value | spare[0].value is truncated
            2001               | type     | crc      | crc must be fixed32, found a varint
            12041a02ffff       | wire     | lines[0].shelves[0] | lines[0].shelves[0] is truncated in the middle of a varint
            """)
    void namesTheFieldThatDoesNotFit(String hex, String rule, String field, String text) throws Exception {
        Violation violation = Schemas.read(SchemaText.of(SchemaKind.PROTOBUF, ORDER))
                .judge(hex(hex))
                .orElseThrow();
        assertThat(violation.rule() + " " + violation.field()).isEqualTo(rule + " " + field);
        assertThat(violation.text()).startsWith(text);
    }

    /// Cut at each byte, a message is taken exactly when protobuf's own reader takes it.
    @Test
    void agreesWithProtobufOnMessagesThatAreCutOff() throws Exception {
        byte[] whole = hex(
                "0a0161" + "120a0a016210051a03020406" + "1a070a016b12021001" + "2501020304" + "7a0161" + "7b08017c");
        MessageSchema schema = Schemas.read(SchemaText.of(SchemaKind.PROTOBUF, ORDER));
        Descriptor message = descriptor(schema);
        assertThat(schema.judge(whole)).isEmpty();
        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThat(schema.judge(cut).isEmpty()).as("%d bytes", length).isEqualTo(isParsed(message, cut));
        }
    }

    @Test
    void takesNothingThatProtobufRefusesWhateverByteIsChanged() throws Exception {
        byte[] whole = hex("2501020304" + "0a03616263" + "12050a01621005" + "1a070a016b12021001");
        MessageSchema schema = Schemas.read(SchemaText.of(SchemaKind.PROTOBUF, ORDER));
        Descriptor message = descriptor(schema);
        assertThat(schema.judge(whole)).isEmpty();
        for (int change = 0; change < 256 * whole.length; change++) {
            byte[] changed = whole.clone();
            changed[change / 256] = (byte) change;
            assertThat(schema.judge(changed).isPresent() || isParsed(message, changed))
                    .as(HexFormat.of().formatHex(changed))
                    .isTrue();
        }
    }

    private static Descriptor descriptor(MessageSchema schema) throws Exception {
        FileDescriptorProto file = FileDescriptorSet.parseFrom(
                        schema.forClients("orders", 3).descriptor())
                .getFile(0);
        assertThat(file.getName()).isEqualTo("orders_3.proto");
        return FileDescriptor.buildFrom(file, new FileDescriptor[0])
                .findMessageTypeByName(schema.forClients("orders", 3).message());
    }

    private static boolean isParsed(Descriptor message, byte[] payload) {
        try {
            return DynamicMessage.parseFrom(message, payload) != null;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    @Test
    void refusesMessagesNestedWithoutEnd() throws Exception {
        byte[] groups = new byte[1_000_000];
        Arrays.fill(groups, (byte) 0x2b);
        assertThat(Schemas.read(SchemaText.of(SchemaKind.PROTOBUF, ORDER))
                        .judge(groups)
                        .orElseThrow()
                        .rule())
                .isEqualTo("depth");
    }

    @Test
    void refusesTheTextOfAnyJsonObject() throws Exception {
        MessageSchema schema = Schemas.read(proto3("message A { int32 a = 1; }"));
        for (String json : new String[] {"{}", "{\"a\":1}\n", "{|\u0012\u0001}"}) {
            assertThat(schema.judge(json.getBytes(StandardCharsets.UTF_8))
                            .orElseThrow()
                            .text())
                    .isEqualTo("the message must be Protobuf-encoded (type A), found JSON");
        }
    }

    @Test
    void printsProtobufsOwnTypesAsItsJsonDoes() throws Exception {
        MessageSchema schema = Schemas.read(proto3("""
                import "google/protobuf/any.proto";
                import "google/protobuf/duration.proto";
                import "google/protobuf/struct.proto";
                import "google/protobuf/wrappers.proto";
                message A {
                  enum E { NONE = 0; }
                  google.protobuf.Any any = 1;
                  google.protobuf.Duration took = 2;
                  google.protobuf.Struct more = 3;
                  google.protobuf.UInt64Value big = 4;
                  E kind = 5;
                  double real = 6;
                }
                """));
        String defaults = ",\"kind\":\"NONE\",\"real\":0.0}";
        assertThat(schema.readable(hex("0a0b0a05782f792f4112022805")))
                .isEqualTo("{\"any\":{\"@type\":\"x/y/A\",\"kind\":5,\"real\":0.0}" + defaults);
        assertThat(schema.readable(hex("120d08ffffffffffffffffff011000"))).isEqualTo("{\"took\":\"-1s\"" + defaults);
        assertThat(schema.readable(hex("1a0d0a0b0a0161120632040a022001")))
                .isEqualTo("{\"more\":{\"a\":[true]}" + defaults);
        assertThat(schema.readable(hex("220b08ffffffffffffffffff01")))
                .isEqualTo("{\"big\":\"18446744073709551615\"" + defaults);
        assertThat(schema.readable(hex("280731000000000000f87f"))).isEqualTo("{\"kind\":7,\"real\":\"NaN\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            string a = 1;                  | string b = 1;                 | true  | true
            int32 a = 1; int32 b = 2;      | int32 b = 1; int32 a = 2;     | false | false
            string a = 1;                  | bytes a = 1;                  | true  | false
            int32 a = 1;                   | sint32 a = 1;                 | false | false
            int32 a = 1;                   | bool a = 1;                   | false | true
            string a = 1;                  | repeated string a = 1;        | true  | false
            E a = 1; enum E { X = 0; }     | E a = 1; enum E { X = 0; Y = 1; } | true | true
            B a = 1; message B { int32 b = 1; B c = 2; } | B a = 1; message B { int32 b = 3; B c = 2; } | false | false
            oneof o { int32 a = 1; int32 b = 2; } | int32 a = 1; int32 b = 2; | true | false
            oneof o { int32 a = 1; }       | oneof o { int32 a = 1; int32 b = 2; } | true | true
            """)
    void knowsWhatUpdatesDoToTheWireForm(String older, String newer, boolean backward, boolean forward)
            throws Exception {
        Comparison comparison =
                Schemas.compare(proto3("message A { " + older + " }"), proto3("message A { " + newer + " }"));
        assertThat(comparison.isBackward()).as(comparison.toString()).isEqualTo(backward);
        assertThat(comparison.isForward()).as(comparison.toString()).isEqualTo(forward);
    }

    @Test
    void knowsThatReadersOfProto2DropNewValues() throws Exception {
        String text = "message A { optional E a = 1; enum E { X = 0; %s } }";
        assertThat(Schemas.compare(proto2(text.formatted("")), proto2(text.formatted("Y = 1;")))
                        .isForward())
                .isFalse();
        assertThat(Schemas.compare(proto2(text.formatted("")), proto2(text.formatted("")))
                        .differences())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            string a_b = 1;                        | 0a053c263d273e           | {"a_b":"<&='>"}
            int32 a = 1 [json_name = 'x"y'];       | 0801                     | {"x\\"y":1}
            float a = 1; double b = 2;             | 0dcdcccc3d110000000000000080 | {"a":0.1,"b":-0.0}
            google.protobuf.Timestamp a = 1;       | 0a00                     | {"a":"1970-01-01T00:00:00Z"}
            google.protobuf.Timestamp a = 1;       | 0a0a08ffffffffffffffff7f | {"a":{"seconds":"9223372036854775807"}}
            repeated google.protobuf.Duration a = 1; | 0a000a0408011001       | {"a":["0s","1.000000001s"]}
            google.protobuf.Duration a = 1;        | 0a06108094ebdc03         | {"a":{"nanos":1000000000}}
            google.protobuf.FieldMask a = 1;       | 0a080a03615f620a0163     | {"a":"a_b,c"}
            google.protobuf.Any a = 1;             | 0a080a022f5812020801     | {"a":{"@type":"/X","value":"CAE="}}
            google.protobuf.Any a = 1;             | 0a070a022f411201ff       | {"a":{"@type":"/A","value":"/w=="}}
            map<int32, google.protobuf.Duration> a = 1; | 0a06080112020802    | {"a":{"1":"2s"}}
            """)
    void printsFieldsByTheirSchemaNamesAndKeepsUnusualValuesReadable(String fields, String payload, String json)
            throws Exception {
        MessageSchema schema = Schemas.read(proto3("""
                import "google/protobuf/any.proto";
                import "google/protobuf/duration.proto";
                import "google/protobuf/field_mask.proto";
                import "google/protobuf/timestamp.proto";
                """ + "message A { " + fields + " }"));
        assertThat(schema.readable(hex(payload))).isEqualTo(json);
    }

    @Test
    void printsExtensionsByTheirFullNameAndGroupsByTheirFieldName() throws Exception {
        MessageSchema schema = Schemas.read(SchemaText.of(SchemaKind.PROTOBUF, """
                syntax = "proto2";
                package port;
                message A { optional group Part = 1 { optional int32 size = 2; } extensions 10 to 20; }
                extend A { optional int32 extra_size = 10; }
                """));
        assertThat(schema.readable(hex("0b10010c5002"))).isEqualTo("{\"part\":{\"size\":1},\"[port.extra_size]\":2}");
    }

    @Test
    void printsWhatIsPackedWithoutEnd() throws Exception {
        MessageSchema schema = Schemas.read(
                proto3("import \"google/protobuf/any.proto\"; message Box { google.protobuf.Any in = 2; }"));
        // With `in` as number 2, a box has the wire form of an `Any`.
        Any box = Any.getDefaultInstance();
        for (int depth = 0; depth < 6_000; depth++) {
            box = Any.newBuilder()
                    .setTypeUrl("/Box")
                    .setValue(box.toByteString())
                    .build();
        }
        assertThat(schema.readable(box.toByteArray()))
                .startsWith("{\"in\":{\"@type\":\"/Box\",\"in\":{\"@type\":\"/Box\",\"value\":");
    }

    @Test
    void findsAByteThatIsNoTextWhereverItStands() throws Exception {
        MessageSchema schema = Schemas.read(proto3("message Note { string text = 1; }"));
        for (int length = 1; length < 26; length++) {
            for (int at = 0; at < length; at++) {
                byte[] payload = Arrays.copyOf(new byte[] {0x0a, (byte) length}, 2 + length);
                assertThat(schema.judge(payload)).isEmpty();
                payload[2 + at] = (byte) 0x80;
                assertThat(schema.judge(payload))
                        .as("byte %d of %d", at, length)
                        .isPresent();
            }
        }
    }
}
