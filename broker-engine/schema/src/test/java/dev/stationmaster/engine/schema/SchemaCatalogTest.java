package dev.stationmaster.engine.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaCatalogTest {
    private static final String PROTO3 = "syntax = \"proto3\";\n";

    private final SchemaStore store = MetadataStores.inMemory().schemas();

    private SchemaDraft draft(String name, SchemaKind kind, String text, String message) throws SchemaFault {
        return SchemaCatalog.loadForUpdate(store).draft(name, kind, text, message);
    }

    /// Stores and activates a version. Single quotes stand for double quotes.
    private void add(String name, SchemaKind kind, String text, String message) throws SchemaFault {
        SchemaDraft draft = draft(name, kind, text.replace('\'', '"'), message);
        if (store.create(name, kind.word(), "ana", draft.content(1)).isEmpty()) {
            store.activate(
                    name,
                    store.addVersion(name, "ana", draft::content).orElseThrow().number());
        }
    }

    private void addJson(String name, String text) throws SchemaFault {
        add(name, SchemaKind.JSON, text, "");
    }

    private void addProto(String name, String text) throws SchemaFault {
        add(name, SchemaKind.PROTOBUF, PROTO3 + text, "");
    }

    /// As earlier releases stored it: without references or the newer checks.
    private void addUnpinned(String name, SchemaKind kind, String text) {
        store.create(name, kind.word(), "ana", new SchemaStore.Content(text.replace('\'', '"'), "", new byte[0]));
    }

    private Schema schema(String name) {
        return store.byName(name).orElseThrow();
    }

    private SchemaText text(String name, int number) {
        return SchemaCatalog.load(store)
                .text(schema(name), schema(name).versions().reversed().get(number - 1));
    }

    private boolean accepts(String name, int number, String payload) throws SchemaFault {
        return Schemas.read(text(name, number)).judge(payload.getBytes(UTF_8)).isEmpty();
    }

    private static String repeat(int count, String delimiter, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(delimiter));
    }

    @Test
    void aVersionKeepsItsIndirectReferencesAndANewOneGetsTheActiveOnes() throws SchemaFault {
        addJson("weight", "{'$id': 'https://yard.example/weight', 'maximum': 90}");
        addJson("wagon", "{'items': {'$ref': 'https://yard.example/weight'}}");
        addJson("unused", "{'$id': 'https://yard.example/unused'}");
        addJson("train", "{'items': {'$ref': 'wagon'}}");

        addJson("weight", "{'$id': 'https://yard.example/weight', 'maximum': 40}");
        assertThat(draft("train", SchemaKind.JSON, text("train", 1).text(), "")
                        .isSameAs(schema("train").versions().getFirst()))
                .isFalse();
        addJson("train", text("train", 1).text());

        assertThat(accepts("train", 1, "[[80]]")).isTrue();
        assertThat(accepts("train", 2, "[[80]]")).isFalse();
        assertThat(Schemas.compare(text("train", 1), text("train", 2)).isBackward())
                .isFalse();
        assertThat(SchemaCatalog.load(store)
                        .referencedVersions(
                                schema("train"), schema("train").versions().getFirst()))
                .isEqualTo(Map.of("wagon", 1, "weight", 2));
    }

    @Test
    void storedProtobufMessagesAreReadWithTheImportOfTheirVersion() throws Exception {
        addProto("depth", "message Depth { int32 meters = 1; }");
        addProto("berth", "import 'depth.proto'; message Berth { Depth depth = 1; }");

        addProto("depth", "message Depth { string note = 1; }");

        assertThat(Schemas.read(text("berth", 1)).readable(HexFormat.of().parseHex("0a020809")))
                .contains("\"meters\":9");
    }

    @Test
    void versionsOfEarlierReleasesArePinnedBeforeAReferenceChanges() throws SchemaFault {
        addUnpinned("gauge", SchemaKind.AVRO, "{'type': 'enum', 'name': 'Gauge', 'symbols': ['NARROW']}");
        addUnpinned("track", SchemaKind.AVRO, "{'type': 'array', 'items': 'Gauge'}");
        addUnpinned("broken", SchemaKind.AVRO, "{'type': 'array', 'items': 'Missing'}");
        assertThat(accepts("track", 1, "[\"NARROW\"]")).isTrue();

        add("gauge", SchemaKind.AVRO, "{'type': 'enum', 'name': 'Gauge', 'symbols': ['BROAD']}", "");

        assertThat(accepts("track", 1, "[\"NARROW\"]")).isTrue();
        assertThat(accepts("track", 1, "[\"BROAD\"]")).isFalse();
    }

    @Test
    void anInactiveVersionStillRefersToASchema() throws SchemaFault {
        addJson("weight", "{}");
        addJson("wagon", "{'$ref': 'weight'}");
        addJson("wagon", "{}");

        assertThat(SchemaCatalog.load(store).referrers(schema("weight"))).containsExactly("wagon");
        assertThat(SchemaCatalog.load(store).referrers(schema("wagon"))).isEmpty();
    }

    @Test
    void anInvalidStoredSchemaDoesNotAffectOthers() throws SchemaFault {
        addUnpinned("broken", SchemaKind.JSON, "{'$id': ");
        addJson("weight", "{'$id': 'urn:weight', 'type': 'number'}");

        addJson("wagon", "{'$ref': 'urn:weight'}");

        assertThat(accepts("wagon", 1, "true")).isFalse();
    }

    @Test
    void aNewProtobufVersionKeepsTheMessageOfTheLatest() throws SchemaFault {
        add("trip", SchemaKind.PROTOBUF, PROTO3 + "package rail; message Stop {} message Trip {}", "rail.Trip");

        addProto("trip", "message Leg {} message Stop {} message Trip {}");
        assertThat(text("trip", 2).message()).isEqualTo("Trip");
        assertThatThrownBy(() -> addProto("trip", "message Stop {} message Journey {}"))
                .hasMessage("message Trip, which version 2 uses, is not defined; specify one of: Stop, Journey");
        assertThatThrownBy(() -> addProto("trip", "enum Mode { RAIL = 0; }")).hasMessageContaining("message Trip");
        addProto("trip", "message Journey {}");
        assertThat(text("trip", 3).message()).isEqualTo("Journey");
    }

    @Test
    void anImportPathMeansTheSchemaWithTheLongestMatchingName() throws SchemaFault {
        addProto("common", "package other; message Id {}");
        addProto("rail.v1.common", "package rail; message Id {}");
        addProto("v1.common.proto", "package road; message Id {}");

        addProto(
                "trip",
                "import 'rail/v1/common.proto'; import 'road/v1/Common.proto'; message Trip { rail.Id a = 1; road.Id b = 2; }");

        assertThat(text("trip", 1).references()).containsOnlyKeys("rail.v1.common", "v1.common.proto");
        assertThat(Schemas.read(text("trip", 1)).messages()).containsExactly("Trip");
        assertThatThrownBy(() -> addProto("x", "import 'a/common.proto'; import 'b/common.proto'; message X {}"))
                .hasMessageContaining("both resolve to schema common");
        assertThatThrownBy(() -> addProto("x", "import 'sea/port.proto'; message X {}"))
                .hasMessageEndingWith("as schema sea.port");
    }

    @Test
    void aFileWithoutMessagesCanBeImportedAndComparedButValidatesNothing() throws SchemaFault {
        addProto("signals", "enum Aspect { STOP = 0; reserved 1; }");
        addProto("mast", "import 'signals.proto'; message Mast { Aspect aspect = 1; }");
        addProto("signals", "enum Aspect { STOP = 0; CLEAR = 1; }");

        assertThat(Schemas.read(text("mast", 1)).forClients("mast", 1).text())
                .contains("STOP")
                .doesNotContain("CLEAR");
        assertThat(Schemas.compare(text("signals", 1), text("signals", 2)).isBackward())
                .isFalse();
        assertThatThrownBy(() -> Schemas.read(text("signals", 1))).hasMessageContaining("can only be imported");
    }

    /// `protoc` 35.1 rejects each of these.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3 | message A { message B { oneof o { map<int32, A> m = 1; } } }      | not allowed in oneofs
            3 | message A { extensions 10 to 20; }                                | not allowed in proto3
            3 | message A { reserved 5 to 3; }                                    | 5 to 3 ends before
            3 | message A { reserved 0; }                                         | positive
            3 | message A { reserved 1 to 5, 3; }                                 | 3 overlaps with range 1 to 5
            3 | message A { reserved "a", "a"; }                                  | more than once
            3 | message A { int32 a_b = 1; int32 aB = 2; }                        | JSON name "aB"
            3 | enum E { X = 0; Y = 1; reserved 1; } message A {}                 | Y uses reserved number 1
            3 | enum E { X = 0; Y = 1; reserved "Y"; } message A {}               | Y is reserved
            3 | enum E { option allow_alias = true; X = 0; } message A {}         | no values share
            3 | import "google/protobuf/any.proto"; import "google/protobuf/any.proto"; message A {} | listed twice
            2 | message A { optional int32 a = 1; extensions 1 to 5; }            | in an extension range
            2 | message A { reserved 3; extensions 1 to 5; }                      | overlaps
            2 | message A { extensions 1 to 5; } extend A { required int32 x = 1; } | cannot be required
            2 | message A { extensions 1 to 5; } extend A { optional int32 x = 1; optional int32 y = 1; } | already used by x
            2 | message A { reserved 3; optional group G = 3 { optional int32 a = 1; } } | g uses reserved number 3
            2 | enum E { X = 1; } message A { map<string, E> a = 1; }             | must define 0
            """)
    void whatProtocRejectsIsRejectedWhenNewButStaysReadable(int syntax, String body, String reason) throws SchemaFault {
        String text = "syntax = \"proto" + syntax + "\";\n" + body;

        assertThatThrownBy(() -> draft("a", SchemaKind.PROTOBUF, text, ""))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        SchemaFault.class, fault -> assertThat(fault.line()).isEqualTo(2));
        assertThat(Schemas.read(SchemaText.of(SchemaKind.PROTOBUF, text)).messages())
                .containsExactly("A");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "syntax = \"proto3\"; enum E { X = 0; reserved -5 to -1, 9 to max; } message A { reserved 1, 2 to max; }",
                "syntax = \"proto2\"; message A { optional int32 a_b = 1; optional int32 aB = 2; extensions 3 to max; }"
            })
    void whatProtocAcceptsIsAccepted(String text) throws SchemaFault {
        assertThat(draft("a", SchemaKind.PROTOBUF, text, "").text().message()).isEqualTo("A");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            reserved 4 to 9;  | bool seen = 7;         | seen reuses reserved number 7
            reserved "pin";   | bool pin = 1;          | pin reuses a reserved name
            reserved 4 to 9;  | reserved 4 to 8;       | A no longer has "reserved 4 to 9"
            reserved "pin";   | ``                     | A no longer reserves the name pin
            reserved 4 to 9;  | reserved 7 to max, 3 to 6; | ``
            B b = 1; message B { reserved 1; } | B b = 1; message B { bool c = 1; } | b.c reuses reserved number 1
            E e = 1; enum E { X = 0; reserved 2; } | E e = 1; enum E { X = 0; Y = 2; } | e.Y reuses reserved number 2
            """)
    void reservationsBindLaterVersionsButNotARollback(String older, String newer, String breaking) throws SchemaFault {
        SchemaText before = SchemaText.of(SchemaKind.PROTOBUF, PROTO3 + "message A { " + older + " }");
        SchemaText after = SchemaText.of(SchemaKind.PROTOBUF, PROTO3 + "message A { " + newer + " }");

        assertThat(Schemas.compare(before, after).differences().stream()
                        .filter(Comparison.Difference::breaksBackward)
                        .map(Comparison.Difference::text)
                        .collect(Collectors.joining("; ")))
                .isEqualTo(breaking);
        assertThat(Schemas.compareRollback(before, after).isBackward()).isTrue();
    }

    private static String sample(SchemaKind kind) {
        return switch (kind) {
            case PROTOBUF -> PROTO3 + "// A note.\nmessage Note {\n  string text = 1;\n}\n";
            case JSON, AVRO -> "{\n  \"type\": \"string\"\n}\n";
            case GRAPHQL -> "# A note.\ntype Query {\n  note(text: String): Int\n}\n";
        };
    }

    @ParameterizedTest
    @EnumSource
    void theWayAFileWasSavedDoesNotMatter(SchemaKind kind) throws SchemaFault {
        add("note", kind, sample(kind), "");

        SchemaDraft draft = draft("note", kind, "\uFEFF" + sample(kind).replace("\n", "\r\n") + "\r\n \r\n", "");

        assertThat(draft.isSameAs(schema("note").versions().getFirst())).isTrue();
        assertThat(draft.content(2).text()).doesNotContain("\uFEFF");
        String misread = new String(sample(kind).getBytes(Charset.forName("UTF-16LE")), UTF_8);
        assertThatThrownBy(() -> draft("note", kind, misread, "")).hasMessageContaining("UTF-16");
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "AVRO", "GRAPHQL"})
    void textPayloadsMustBeUtf8(SchemaKind kind) throws SchemaFault {
        MessageSchema schema = Schemas.read(SchemaText.of(kind, sample(kind)));
        String form = kind == SchemaKind.GRAPHQL ? "{ note(text: \"%s\") }" : "\"%s\"";
        assertThat(schema.judge(form.formatted("Malmö 🚂".repeat(400)).getBytes(UTF_8)))
                .isEmpty();

        for (String charset : List.of("windows-1252", "UTF-16", "UTF-16BE", "UTF-16LE", "UTF-32LE")) {
            byte[] payload = form.formatted("Malmö").getBytes(Charset.forName(charset));
            assertThat(schema.judge(payload).map(Violation::rule)).as(charset).contains("encoding");
        }
        // Overlong, a surrogate, beyond U+10FFFF, truncated.
        for (String hex : List.of("c0af", "eda080", "f4908080", "e282")) {
            Charset latin1 = Charset.forName("ISO-8859-1");
            byte[] payload = form.formatted(new String(HexFormat.of().parseHex(hex), latin1))
                    .getBytes(latin1);
            assertThat(schema.judge(payload).map(Violation::text))
                    .as(hex)
                    .get()
                    .asString()
                    .contains("not valid UTF-8");
        }
    }

    @Test
    void limitsOfATextAreReportedWithValueAndLimit() {
        assertThatThrownBy(() -> addJson("a", "{'title': '" + "é".repeat(125_000) + "'}"))
                .hasMessage("the schema has 250,013 bytes, which exceeds the limit of 250,000");
        assertThatThrownBy(() -> addProto("a", repeat(1_001, " ", i -> "message M" + i + " {}")))
                .hasMessage("the schema defines 1,001 types, which exceeds the limit of 1,000");
        IntFunction<String> fixed = i -> "{'type': 'fixed', 'size': 1, 'name': 'F" + i + "'}";
        assertThatThrownBy(() -> add("a", SchemaKind.AVRO, "[" + repeat(2_400, ",", fixed) + "]", ""))
                .hasMessage("the schema defines 2,400 types, which exceeds the limit of 1,000");
        assertThatThrownBy(() -> add("a", SchemaKind.AVRO, "[" + repeat(257, ",", fixed) + "]", ""))
                .hasMessage("a union has 257 branches, which exceeds the limit of 256");
    }

    @Test
    void limitsOfReferencesAreReportedWithValueAndLimit() {
        for (int i = 0; i < 101; i++) {
            String text = i < 9 ? "{}" + " ".repeat(249_998) : "{}";
            store.create("s" + i, "json", "ana", new SchemaStore.Content(text, "", new byte[0], List.of()));
        }
        IntFunction<String> reference = i -> "{'$ref': 's" + i + "'}";

        assertThatThrownBy(() -> addJson("a", "{'allOf': [" + repeat(101, ",", reference) + "]}"))
                .hasMessage("the schema references 101 schemas, which exceeds the limit of 100");
        assertThatThrownBy(() -> addJson("a", "{'allOf': [" + repeat(9, ",", reference) + "]}"))
                .hasMessage("the referenced schemas have 2,250,000 bytes, which exceeds the limit of 2,000,000");
    }
}
