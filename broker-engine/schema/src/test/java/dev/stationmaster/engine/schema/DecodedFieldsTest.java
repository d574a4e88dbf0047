package dev.stationmaster.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What users see of Protobuf and Avro messages, and what filters compare with.
class DecodedFieldsTest {
    private static MessageSchema protobuf(String syntax, String fields) throws SchemaFault {
        return Schemas.read(
                SchemaText.of(SchemaKind.PROTOBUF, "syntax = \"" + syntax + "\"; message M { " + fields + " }"));
    }

    private static MessageSchema avro(String field) throws SchemaFault {
        String text = "{'type':'record','name':'R','fields':[{'name':'v','type':" + field + "}]}";
        return Schemas.read(SchemaText.of(SchemaKind.AVRO, text.replace('\'', '"')));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            proto3 | int32 stock = 1; string note = 2; uint64 id = 3;            | ``   | {"stock":0,"note":"","id":"0"}
            proto3 | enum E { OPEN = 0; } E state = 1;                           | ``   | {"state":"OPEN"}
            proto3 | message L { bool gift = 1; } repeated L lines = 1; L l = 2; | 0a00 | {"lines":[{"gift":false}]}
            proto3 | optional int32 a = 1; oneof o { bool b = 2; } repeated bool c = 3; | `` | {}
            proto2 | optional int32 tries = 1 [default = 3]; optional bool b = 2; | ``  | {"tries":3}
            """)
    void printsProtobufDefaultsButNoUnsetFields(String syntax, String fields, String payload, String printed)
            throws Exception {
        assertThat(protobuf(syntax, fields).readable(hex(payload))).isEqualTo(printed);
    }

    @Test
    void filtersSeeNameAndNumberOfAnEnum() throws Exception {
        MessageSchema schema =
                protobuf("proto3", "enum E { OPEN = 0; DONE = 4; } E state = 1; repeated E past = 2; int64 id = 3;");
        assertThat(schema.searchable(hex("120204091805")))
                .isEqualTo("{\"state\":[\"OPEN\",0],\"past\":[[\"DONE\",4],9],\"id\":\"5\"}");
    }

    @Test
    void defaultsDoNotInflateAMessageWithoutBound() throws Exception {
        String flags = IntStream.rangeClosed(1, 100)
                .mapToObj(number -> "bool f" + number + " = " + number + ";")
                .collect(Collectors.joining());
        MessageSchema wide = protobuf("proto3", "message W { " + flags + " } repeated W w = 1;");
        assertThat(wide.readable(hex("0a00".repeat(1_000)))).hasSizeLessThan(4_000);

        MessageSchema padded = avro("{'type':'array','items':{'type':'record','name':'W','fields':"
                + "[{'name':'pad','type':'string','default':'" + "x".repeat(16_000) + "'}]}}");
        assertThat(padded.readable(json("{'v':[" + "{},".repeat(999) + "{}]}"))).hasSizeLessThan(500_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'bytes','logicalType':'decimal','precision':5,'scale':3}   | 04fb2e | 'û.'      | -1.234
            {'type':'bytes','logicalType':'decimal','precision':20,'scale':8}  | 0201   | '\\u0001' | 0.00000001
            {'type':'bytes','logicalType':'decimal','precision':2,'scale':0}   | 044142 | 'AB'      | 'AB'
            {'type':'fixed','name':'F','size':2,'logicalType':'decimal','precision':4,'scale':1} | 0141 | '\\u0001A' | 32.1
            {'type':'bytes','logicalType':'big-decimal'}           | 06020f02 | '\\u0002\\u000f\\u0002' | 1.5
            {'type':'int','logicalType':'date'}                    | 03     | -2             | '1969-12-30'
            {'type':'int','logicalType':'time-millis'}             | b817   | 1500           | '00:00:01.5'
            {'type':'int','logicalType':'time-millis'}             | 01     | -1             | -1
            {'type':'long','logicalType':'timestamp-micros'}       | b817   | 1500           | '1970-01-01T00:00:00.001500Z'
            {'type':'long','logicalType':'local-timestamp-millis'} | d00f   | 1000           | '1970-01-01T00:00:01'
            {'type':'fixed','name':'U','size':16,'logicalType':'uuid'} | 41414141414141414242424242424242 | 'AAAAAAAABBBBBBBB' | '41414141-4141-4141-4242-424242424242'
            ['null','long']                                        | 0254   | {'long':42}    | 42
            ['null',{'type':'int','logicalType':'date'}]           | 0202   | {'int':1}      | '1970-01-02'
            {'type':'array','items':['null','boolean']} | 0402010000 | [{'boolean':true},null] | [true,null]
            ['null',{'type':'record','name':'P','fields':[{'name':'n','type':['int','string']}]}] | 020006 | {'P':{'n':{'int':3}}} | {'n':3}
            ['null',{'type':'map','values':'int'}]        | 020206696e740600 | {'int':3}     | {'int':3}
            'int'                                                  | 32     | 25             | 25
            """)
    void printsAnAvroValueAlikeInBothEncodings(String type, String binary, String text, String printed)
            throws Exception {
        MessageSchema schema = avro(type);
        String expected = "{\"v\":" + printed.replace('\'', '"') + "}";
        assertThat(schema.readable(hex(binary))).isEqualTo(expected);
        assertThat(schema.readable(json("{'v':" + text + "}"))).isEqualTo(expected);
    }

    @Test
    void avroJsonGetsItsDefaultsAndKeepsEverythingElse() throws Exception {
        assertThat(avro("['null','string'],'default':null").readable(json("{'extra':0.10000000000000000001}")))
                .isEqualTo("{\"extra\":0.10000000000000000001,\"v\":null}");
        assertThat(avro("{'type':'bytes','logicalType':'decimal','precision':18,'scale':2}")
                        .readable(json("{ 'v': '19.90' }")))
                .isEqualTo("{ \"v\": \"19.90\" }");
    }

    @Test
    void filtersSeeAnAvroTimeAsTextAndAsNumber() throws Exception {
        assertThat(avro("{'type':'long','logicalType':'timestamp-millis'}").searchable(hex("d00f")))
                .isEqualTo("{\"v\":[\"1970-01-01T00:00:01Z\",1000]}");
    }
}
