package dev.stationmaster.engine.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.fuzz.Fuzzer;
import dev.stationmaster.engine.fuzz.JsonMutations;
import dev.stationmaster.engine.fuzz.Mutations;
import dev.stationmaster.engine.fuzz.TokenMutations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Fuzzes `AvroGrammar` and `ProtoSource` together with the libraries whose input they check.
class SchemaParserFuzzTest {
    private static final Map<String, String> AVRO_REFERENCES = Map.of("money", """
            {"type":"record","name":"shop.Money","fields":[{"name":"cents","type":"long","default":0}]}""");

    private static final List<byte[]> AVRO = samples("""
            {"type":"record","name":"Order","namespace":"shop","aliases":["Purchase"],"fields":[
              {"name":"id","type":{"type":"string","logicalType":"uuid"},"order":"ignore"},
              {"name":"state","type":{"type":"enum","name":"State","symbols":["NEW","PAID"],"default":"NEW"}},
              {"name":"hash","type":{"type":"fixed","name":"Hash","size":2},"default":"ab"},
              {"name":"total","type":"Money","default":{}},
              {"name":"next","type":["null","Order"],"default":null}]}""", """
            {"type":"error","name":"a.Tree","fields":[
              {"name":"children","type":{"type":"array","items":"Tree"},"default":[]},
              {"name":"leaf","type":{"type":"record","name":"Leaf","fields":[]},"default":{}},
              {"name":"sizes","type":{"type":"map","values":["int","double"]},"default":{"a":1}}]}""", """
            ["boolean","float",{"type":"bytes","logicalType":"decimal","precision":4,"scale":2}]""");

    private static final Map<String, String> PROTOBUF_REFERENCES =
            Map.of("money", "syntax = \"proto3\"; message Money { int64 cents = 1; }");

    private static final List<byte[]> PROTOBUF = samples("""
            syntax = "proto3";
            package shop.orders.v1;
            import "google/protobuf/timestamp.proto";
            import public "money.proto";
            option java_package = "shop"; // comment
            /* An order. */
            message Order {
              reserved 8, 10 to 12;
              reserved "old";
              enum State { option allow_alias = true; NEW = 0; PAID = 1; SETTLED = 1; }
              map<string, Money> prices = 1;
              repeated sint32 counts = 2 [packed = false, json_name = 'n'];
              oneof when { google.protobuf.Timestamp at = 3; bool never = 4; }
              optional .shop.orders.v1.Order next = 5;
            }
            service Shop { rpc Place (stream Order) returns (Order); }
            """, """
            syntax = "proto2";
            import "google/protobuf/descriptor.proto";
            message Rule { optional int32 min = 1; repeated string tags = 2; optional Rule also = 3; }
            extend google.protobuf.FieldOptions { optional Rule rule = 50000; }
            message Parcel {
              required bytes id = 1 [default = "\\x01\\n", (rule) = { min: 1, tags: ["a", "b"], also { min: 2 } }];
              optional double weight = 2 [default = -1.5, (rule).also.min = 0x10];
              repeated group Item = 3 { optional fixed64 code = 4; }
              extensions 100 to max;
            }
            """);

    private static List<byte[]> samples(String... texts) {
        return Stream.of(texts).map(Mutations::bytes).toList();
    }

    @Test
    void theSamplesAreValid() throws SchemaFault {
        for (byte[] sample : AVRO) {
            read(SchemaKind.AVRO, sample);
        }
        for (byte[] sample : PROTOBUF) {
            read(SchemaKind.PROTOBUF, sample);
        }
    }

    @Test
    void anyTextIsAnAvroSchemaOrAFault() {
        TokenMutations tokens = new TokenMutations(AVRO);
        new Fuzzer(
                        AVRO,
                        (sample, random) -> random.nextBoolean()
                                ? tokens.mutate(sample, random)
                                : new JsonMutations(random).spoil(new String(sample, UTF_8)))
                .run(2_000, input -> readOrRefuse(SchemaKind.AVRO, input));
    }

    @Test
    void anyTextIsAProtobufSchemaOrAFault() {
        new Fuzzer(PROTOBUF, new TokenMutations(PROTOBUF)::mutate)
                .run(2_000, input -> readOrRefuse(SchemaKind.PROTOBUF, input));
    }

    @Test
    void anAvroDefaultThatContainsItselfIsAFault() {
        assertFault(SchemaKind.AVRO, """
                {"type":"record","name":"A","fields":[{"name":"a","type":"A","default":{}}]}""", "default");
    }

    @Test
    void aProtobufPackageOfThousandsOfPartsIsAFault() {
        assertFault(SchemaKind.PROTOBUF, "package " + "a.".repeat(20_000) + "a; message M {}", "parts");
    }

    @Test
    void aProtobufImportOfThousandsOfPartsIsResolvedInLinearSpace() throws Exception {
        String text =
                "syntax = \"proto3\"; import \"" + "a/".repeat(40_000) + "money.proto\"; message M { Money m = 1; }";

        Fuzzer.check(text.getBytes(UTF_8), input -> read(SchemaKind.PROTOBUF, input));
    }

    @Test
    void avroDefaultsThatDoubleWithEachTypeAreAFault() {
        String schema = avroRecords(
                22, index -> index == 0 ? "" : defaultedField("a", index - 1) + "," + defaultedField("b", index - 1));

        assertFault(SchemaKind.AVRO, schema, "expands to more than");
    }

    @Test
    void aLongChainOfAvroTypesDoesNotOverflowTheStack() throws InterruptedException {
        String schema = avroRecords(2_000, index -> "{\"name\":\"a\",\"type\":\"T" + (index + 1) % 2_000 + "\"}");
        FutureTask<?> reading = new FutureTask<>(() -> assertFault(SchemaKind.AVRO, schema, "too long"), null);

        // A small stack overflows on every platform.
        Thread.ofPlatform().stackSize(256 * 1024).start(reading).join();

        assertThat(reading).succeedsWithin(Duration.ZERO);
    }

    private static String defaultedField(String name, int type) {
        return "{\"name\":\"" + name + "\",\"type\":\"T" + type + "\",\"default\":{}}";
    }

    /// A union of the records `T0`, `T1`, and so on.
    private static String avroRecords(int count, IntFunction<String> fields) {
        return IntStream.range(0, count)
                .mapToObj(index ->
                        "{\"type\":\"record\",\"name\":\"T" + index + "\",\"fields\":[" + fields.apply(index) + "]}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static void assertFault(SchemaKind kind, String text, String reason) {
        assertThatThrownBy(() -> read(kind, text.getBytes(UTF_8)))
                .isInstanceOf(SchemaFault.class)
                .hasMessageContaining(reason);
    }

    private static void readOrRefuse(SchemaKind kind, byte[] input) {
        try {
            read(kind, input);
        } catch (SchemaFault fault) {
            assertThat(fault.getMessage()).isNotBlank();
            assertThat(fault.line()).as("line of: %s", fault.getMessage()).isNotNegative();
        }
    }

    private static void read(SchemaKind kind, byte[] text) throws SchemaFault {
        Map<String, String> references = kind == SchemaKind.AVRO ? AVRO_REFERENCES : PROTOBUF_REFERENCES;
        Schemas.read(new SchemaText(kind, new String(text, UTF_8), "", references));
    }
}
