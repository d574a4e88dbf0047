package dev.stationmaster.engine.stationapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SchemaRequestsTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String PARCEL = """
            syntax = "proto3";
            message Parcel {
              int32 weight = 1;
              string to = 2;
            }
            message Label {}
            """;
    private static final String AVRO =
            "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"a\",\"type\":\"%s\"}]}";

    private final StationWorld world = new StationWorld();

    @AfterEach
    void close() {
        world.close();
    }

    private String make(String name, String type, String text, ClientIdentity from) {
        String body = JSON.createObjectNode()
                .put("name", name)
                .put("type", type)
                .put("created_by_username", "somebody")
                .put("schema_content", text)
                .put("message_struct_name", "")
                .toString();
        return JSON.readTree(world.ask("$memphis_schema_creations", body, from))
                .get("error")
                .asString();
    }

    private String make(String name, String type, String text) {
        return make(name, type, text, StationWorld.JS);
    }

    private String attach(String schema) {
        return world.ask(
                "$memphis_schema_attachments",
                "{\"name\":\"" + schema + "\",\"station_name\":\"orders\",\"username\":\"root\"}");
    }

    private JsonNode schemaOfNewProducer() {
        JsonNode reply = world.json(
                "$memphis_producer_creations",
                "{\"name\":\"p\",\"station_name\":\"orders\",\"connection_id\":\"c1\",\"req_version\":4,"
                        + "\"producer_type\":\"application\",\"username\":\"root\"}");
        assertThat(reply.get("error").asString()).isEmpty();
        return reply.get("schema_update");
    }

    private JsonNode lastPush() {
        return JSON.readTree(
                world.router.take("$memphis_schema_updates_orders").getLast().payload());
    }

    @Test
    void aFaultyTextIsRefusedWithItsLine() {
        assertThat(make("parcel", "protobuf", PARCEL.replace("to = 2", "to = 1")))
                .isEqualTo(
                        "your Proto file is invalid: line 4: field to uses number 1, which is already used by field weight");
        assertThat(make("r", "avro", AVRO.formatted("strin"))).startsWith("your Avro file is invalid: line 1: ");
        assertThat(make("j", "json", "{\n\"type\": \"objekt\"}")).startsWith("your json schema is invalid: line 2: ");
        assertThat(make("g", "graphql", "type A {\n  b: C\n}")).startsWith("your GraphQL schema is invalid: line 2: ");
        assertThat(make("p", "protobuf", " ")).isEqualTo("your schema content is invalid");
        assertThat(make("x", "xml", "<a/>")).isEqualTo("schema type must be one of: protobuf, json, graphql, avro");
        assertThat(make("long", "json", "{\"title\":\"" + "a".repeat(250_000) + "\"}"))
                .isEqualTo(
                        "your json schema is invalid: the schema has 250,012 bytes, which exceeds the limit of 250,000");
        assertThat(world.stores.schemas().all()).isEmpty();
    }

    @Test
    void aSchemaBelongsToWhoIsLoggedIn() {
        assertThat(make("parcel", "protobuf", PARCEL)).isEmpty();
        assertThat(make("parcel", "protobuf", PARCEL))
                .contains("already exists in the db with the same schema content");
        assertThat(make("r", "avro", AVRO.formatted("string"), ClientIdentity.ofNode(1)))
                .isEmpty();
        Schema schema = world.stores.schemas().byName("parcel").orElseThrow();
        assertThat(schema.createdBy()).isEqualTo("root");
        SchemaVersion version = schema.versions().getFirst();
        assertThat(version.content()).isEqualTo(PARCEL);
        assertThat(version.messageStructName()).isEqualTo("Parcel");
        assertThat(new String(version.descriptor(), StandardCharsets.ISO_8859_1))
                .contains("parcel_1.proto");
        assertThat(world.stores.schemas().byName("r").orElseThrow().createdBy()).isEqualTo("somebody");
    }

    @Test
    void clientsAreSentTheVersionInForceAlsoWhenItIsAttachedAgain() {
        make("parcel", "protobuf", PARCEL);
        schemaOfNewProducer();
        assertThat(attach("parcel")).isEmpty();
        JsonNode first = schemaOfNewProducer();
        assertThat(lastPush().get("init")).isEqualTo(first);
        assertThat(first.get("type").asString()).isEqualTo("protobuf");
        JsonNode version = first.get("active_version");
        assertThat(version.get("message_struct_name").asString()).isEqualTo("Parcel");
        assertThat(new String(
                        Base64.getDecoder().decode(version.get("descriptor").asString()), StandardCharsets.ISO_8859_1))
                .contains("parcel_1.proto");

        make("parcel", "protobuf", PARCEL.replace("to = 2", "to = 3"));
        world.stores.schemas().activate("parcel", 2);
        assertThat(attach("parcel")).isEmpty();
        JsonNode push = lastPush();
        assertThat(push.get("UpdateType").asInt()).isEqualTo(1);
        assertThat(push.get("init").get("active_version").get("version_number").asInt())
                .isEqualTo(2);
        assertThat(schemaOfNewProducer()).isEqualTo(push.get("init"));
        assertThat(world.ask("$SM.API.STATION.UPDATE", "{\"name\":\"orders\",\"schema\":\"parcel\"}"))
                .isEqualTo("{\"error\":\"\"}");
        assertThat(lastPush()).isEqualTo(push);
    }

    @Test
    void aSchemaMayImportOthersThatAreKeptWithIt() {
        String order = "syntax = \"proto3\";\nimport \"parcel.proto\";\nimport \"place.proto\";\n"
                + "message Order { Parcel parcel = 1; Place place = 2; }";
        assertThat(make("order", "protobuf", order)).startsWith("your Proto file is invalid: line 2: ");
        make("parcel", "protobuf", PARCEL);
        for (String name : List.of("a", "m", "z")) {
            make(name, "protobuf", "syntax = \"proto3\"; message Unused" + name + " {}");
        }
        make("place", "protobuf", "syntax = \"proto3\"; message Place { string town = 1; }");
        assertThat(make("order", "protobuf", order)).isEmpty();
        schemaOfNewProducer();
        assertThat(attach("order")).isEmpty();
        assertThat(world.schema("order").ref().references()).containsOnlyKeys("parcel", "place");
        assertThat(schemaOfNewProducer()
                        .get("active_version")
                        .get("schema_content")
                        .asString())
                .contains("Parcel", "Place")
                .doesNotContain("import");
    }

    private boolean isEnforced() {
        return world.stations.get("orders").settings().enforced();
    }

    @Test
    void brokersEnforceASchemaUntilItIsDetached() {
        make("parcel", "protobuf", PARCEL);
        make("r", "avro", AVRO.formatted("string"));
        schemaOfNewProducer();
        assertThat(world.ask("$SM.API.STATION.UPDATE", "{\"name\":\"orders\",\"enforced\":true}"))
                .contains("station orders has no schema to enforce");
        assertThat(world.ask(
                        "$memphis_schema_attachments",
                        "{\"name\":\"parcel\",\"station_name\":\"orders\",\"username\":\"root\",\"enforced\":true}"))
                .isEmpty();
        assertThat(isEnforced()).isTrue();
        attach("r");
        assertThat(isEnforced()).as("another schema").isTrue();
        world.ask("$memphis_schema_detachments", "{\"station_name\":\"orders\",\"username\":\"root\"}");
        assertThat(isEnforced()).isFalse();
        attach("r");
        assertThat(isEnforced()).as("attached anew").isFalse();
        world.router.take("$memphis_schema_updates_orders");
        assertThat(world.ask("$SM.API.STATION.UPDATE", "{\"name\":\"orders\",\"enforced\":true}"))
                .isEqualTo("{\"error\":\"\"}");
        assertThat(isEnforced()).isTrue();
        assertThat(world.router.take("$memphis_schema_updates_orders"))
                .as("clients have the schema")
                .isEmpty();
    }

    @Test
    void aTextThatNobodyCanReadIsSentAsNone() {
        schemaOfNewProducer();
        world.stores.schemas().create("old", "avro", "ana", new SchemaStore.Content("{\"a\"", "", new byte[0]));
        assertThat(attach("old")).startsWith("failed attaching schema old: ");
        world.updateStation("orders", StationRef.Change.ofSchema("old"));
        assertThat(schemaOfNewProducer()).isEqualTo(SchemaShelf.none());
    }

    @Test
    void aStationsSchemaIsToldWhileTheMetadataAreAway() {
        make("parcel", "protobuf", PARCEL);
        schemaOfNewProducer();
        attach("parcel");
        MetadataStores away = (MetadataStores) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {MetadataStores.class}, (proxy, method, arguments) -> {
                    throw new MetadataException(
                            MetadataException.Kind.UNAVAILABLE, "away", new IllegalStateException());
                });
        SchemaShelf shelf = new SchemaShelf(away, world);
        assertThat(shelf.update("parcel")).isEqualTo(schemaOfNewProducer());
        assertThat(shelf.update("")).isEqualTo(SchemaShelf.none());
        assertThatThrownBy(() -> shelf.update("other")).isInstanceOf(MetadataException.class);
    }
}
