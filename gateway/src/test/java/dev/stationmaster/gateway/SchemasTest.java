package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.call;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaRequest;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.SchemaView;
import dev.stationmaster.gateway.contract.SchemasView;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Schemas over the management API: versions, the rule that they keep, and the stations that have them.
@IntegrationTest
class SchemasTest {
    private static final String ORDER = record("order", "{\"name\":\"id\",\"type\":\"int\"}");
    /// Who reads with it misses a field in what is there.
    private static final String MORE =
            record("order", "{\"name\":\"id\",\"type\":\"int\"},{\"name\":\"sum\",\"type\":\"long\"}");

    private RunningGateway gateway;
    private String token;

    @BeforeEach
    void start() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
        gateway.brokers.station("shop", 1);
        gateway.brokers.station("eu#shop", 2);
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    private static String record(String name, String fields) {
        return "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":[" + fields + "]}";
    }

    private HttpResponse<String> ask(String method, String path, @Nullable Object body) {
        String json = body == null ? "" : Json.mapper().writeValueAsString(body);
        return call(method, gateway.api() + "/api/console/" + path, json, "Authorization", token);
    }

    private <T> T get(Class<T> type, String method, String path, @Nullable Object body) {
        HttpResponse<String> answer = ask(method, path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.mapper().readValue(answer.body(), type);
    }

    private void refuses(int status, String text, String method, String path, @Nullable Object body) {
        HttpResponse<String> answer = ask(method, path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(RunningGateway.json(answer).path("message").asString()).contains(text);
    }

    private static SchemaRequest avro(String name, String text) {
        return new SchemaRequest(name, "avro", text, null, null, null);
    }

    private SchemaRequest.Answer put(SchemaRequest request) {
        return get(SchemaRequest.Answer.class, "POST", "schemas", request);
    }

    private SchemaView view(String name) {
        return get(SchemaView.class, "GET", "schemas/" + name, null);
    }

    @Test
    void aNewVersionSaysWhatItChangesAndWaitsToBeActivated() {
        assertThat(put(avro("Order", ORDER))).isEqualTo(new SchemaRequest.Answer(1, null, null));
        SchemaRequest.Answer dry = put(new SchemaRequest("order", null, MORE, null, null, true));
        assertThat(dry.version()).isZero();
        SchemaChange change = dry.change();
        assertThat(change.backward()).isFalse();
        assertThat(change.forward()).isTrue();
        assertThat(change.differences())
                .singleElement()
                .extracting(SchemaChange.Difference::field)
                .isEqualTo("sum");
        assertThat(view("order").versions()).hasSize(1);

        assertThat(put(avro("order", MORE))).isEqualTo(new SchemaRequest.Answer(2, null, change));
        SchemaView view = view("ORDER");
        assertThat(view.versions()).extracting(SchemaView.Version::number).containsExactly(2, 1);
        assertThat(view.versions()).extracting(SchemaView.Version::active).containsExactly(false, true);
        assertThat(view.versions()).extracting(SchemaView.Version::change).containsExactly(change, null);
        refuses(409, "Version 2 of schema order already has the same content", "POST", "schemas", avro("order", MORE));
    }

    @Test
    void aFaultIsToldWithItsPlace() {
        String proto = "syntax = \"proto3\";\nmessage Order {\n  int32 id = 1;\n  string name = 1;\n}\n";
        SchemaRequest request = new SchemaRequest("order", "protobuf", proto, null, null, true);
        SchemaRequest.Fault fault = put(request).fault();
        assertThat(fault.line()).isEqualTo(4);
        refuses(406, "Line 4", "POST", "schemas", new SchemaRequest("order", "protobuf", proto, null, null, null));
        refuses(404, "Schema order does not exist", "GET", "schemas/order", null);
        refuses(
                406,
                "Missing schema kind",
                "POST",
                "schemas",
                new SchemaRequest("order", null, proto, null, null, null));
        refuses(
                406,
                "\"xml\"; expected one of: protobuf, json, graphql, avro",
                "POST",
                "schemas",
                new SchemaRequest("order", "xml", proto, null, null, null));
    }

    @Test
    void aVersionThatBreaksTheRuleIsNotActivated() {
        put(new SchemaRequest("order", "avro", ORDER, null, SchemaRule.BACKWARD, null));
        put(avro("order", MORE));
        assertThat(view("order").rule()).isEqualTo(SchemaRule.BACKWARD);
        refuses(
                406,
                "Version 2 of schema order violates the compatibility rule \"backward\": sum",
                "POST",
                "schemas/order/activate",
                new SchemaActivation(2));
        assertThat(view("order").versions().getFirst().active()).isFalse();
        put(new SchemaRequest("order", null, null, null, SchemaRule.FORWARD, null));
        get(SchemaActivation.Done.class, "POST", "schemas/order/activate", new SchemaActivation(2));
        assertThat(view("order").versions().getFirst().active()).isTrue();
        refuses(
                404,
                "has no version 7; the latest version is 2",
                "POST",
                "schemas/order/activate",
                new SchemaActivation(7));
    }

    @Test
    void clientsOfItsStationsGetTheVersionAndItCanBeTakenBack() {
        put(avro("order", ORDER));
        put(avro("order", MORE));
        for (String station : List.of("shop", "eu.shop")) {
            get(JsonNode.class, "POST", "stations/" + station + "/schema", new StationSchema("order", null));
        }
        assertThat(get(SchemasView.class, "GET", "schemas", null).schemas())
                .singleElement()
                .satisfies(row -> assertThat(row.stations()).containsExactly("eu.shop", "shop"));
        gateway.brokers.schemaRequests.clear();
        SchemaActivation.Done done =
                get(SchemaActivation.Done.class, "POST", "schemas/order/activate", new SchemaActivation(2));
        assertThat(done.stations()).containsExactly("eu.shop", "shop");
        assertThat(gateway.brokers.schemaRequests)
                .extracting(request -> request.path("station_name").asString())
                .containsExactly("eu.shop", "shop");
        get(JsonNode.class, "POST", "undo/" + done.undo(), null);
        assertThat(view("order").versions())
                .extracting(SchemaView.Version::active)
                .containsExactly(false, true);
        assertThat(gateway.brokers.schemaRequests).hasSize(4);
    }

    @Test
    void whoChecksIsPassedOnToTheBrokers() {
        put(avro("order", ORDER));
        refuses(400, "shop has no schema", "POST", "stations/shop/schema", new StationSchema(null, true));
        refuses(400, "Nothing to update", "POST", "stations/shop/schema", new StationSchema(null, null));
        refuses(404, "Schema none does not exist", "POST", "stations/shop/schema", new StationSchema("none", null));
        get(JsonNode.class, "POST", "stations/shop/schema", new StationSchema("order", true));
        get(JsonNode.class, "POST", "stations/shop/schema", new StationSchema(null, false));
        assertThat(gateway.brokers.schemaRequests)
                .extracting(request -> request.path("enforced").asBoolean())
                .containsExactly(true, false);
        assertThat(gateway.brokers.schemas).containsEntry("shop", "order");
    }

    @Test
    void attachAndDetachCanBeUndone() {
        put(avro("order", ORDER));
        String path = "stations/shop/schema";
        Long attach = get(DoneView.class, "POST", path, new StationSchema("order", null))
                .undo();
        assertThat(get(DoneView.class, "POST", path, new StationSchema("Order", null))
                        .undo())
                .isNull();
        Long detach =
                get(DoneView.class, "POST", path, new StationSchema("", null)).undo();

        get(JsonNode.class, "POST", "undo/" + detach, null);
        assertThat(view("order").stations()).containsExactly("shop");
        get(JsonNode.class, "POST", "undo/" + attach, null);
        assertThat(view("order").stations()).isEmpty();
    }

    @Test
    void whatIsUsedIsNotRemoved() {
        put(avro("order", ORDER));
        put(avro("basket", record("basket", "{\"name\":\"first\",\"type\":\"order\"}")));
        refuses(406, "versions of other schemas: basket", "DELETE", "schemas/order", null);
        put(avro("order", record("renamed", "{\"name\":\"id\",\"type\":\"int\"}")));
        refuses(
                406,
                "removes definitions that are referenced by basket",
                "POST",
                "schemas/order/activate",
                new SchemaActivation(2));
        get(JsonNode.class, "POST", "stations/shop/schema", new StationSchema("basket", null));
        refuses(406, "attached to stations: shop", "DELETE", "schemas/basket", null);
        get(JsonNode.class, "POST", "stations/shop/schema", new StationSchema("", null));
        get(JsonNode.class, "DELETE", "schemas/basket", null);
        get(JsonNode.class, "DELETE", "schemas/order", null);
        assertThat(get(SchemasView.class, "GET", "schemas", null).schemas()).isEmpty();
    }

    @Test
    void messagesAreTriedBeforeAVersionIsInForce() {
        put(avro("order", ORDER));
        put(avro("order", MORE));
        String rest = "Bearer " + gateway.token("root");
        for (int id = 1; id <= 205; id++) {
            String body = id % 100 == 0 ? "{\"id\":" + id + "}" : "{\"id\":" + id + ",\"sum\":5}";
            assertThat(RunningGateway.post(
                                    gateway.rest() + "/stations/shop/produce/single",
                                    body,
                                    "Authorization",
                                    rest,
                                    "Content-Type",
                                    "application/json")
                            .statusCode())
                    .isEqualTo(200);
        }
        SchemaTrial all = attempt(new SchemaTrial.Request(null, null, "shop", null));
        assertThat(List.of(all.version(), all.looked(), all.failed())).containsExactly(2, 205, 2);
        assertThat(all.failures()).extracting(one -> one.place().sequence()).containsExactly(200L, 100L);
        assertThat(all.failures()).extracting(SchemaTrial.Failure::field).containsOnly("sum");
        assertThat(all.producers()).containsExactly("rest-gateway");
        assertThat(all.keepsDeadLetters()).isTrue();
        SchemaTrial last = attempt(new SchemaTrial.Request(1, null, "shop", 7));
        assertThat(last.looked()).isEqualTo(7);

        String payload = Base64.getEncoder().encodeToString("{\"id\":\"x\"}".getBytes(StandardCharsets.UTF_8));
        SchemaTrial one = attempt(new SchemaTrial.Request(1, payload, null, null));
        assertThat(one.failures()).singleElement().satisfies(failure -> {
            assertThat(failure.place()).isNull();
            assertThat(failure.field()).isEqualTo("id");
            assertThat(failure.text()).isNotEmpty();
        });
        refuses(
                400,
                "either 'payload' or 'station', not both",
                "POST",
                "schemas/order/try",
                new SchemaTrial.Request(1, payload, "shop", null));
        refuses(
                400,
                "Field 'messages' must be between 1 and 1000, found 1001",
                "POST",
                "schemas/order/try",
                new SchemaTrial.Request(1, null, "shop", 1001));
    }

    @Test
    void aChangeToAReferencedSchemaTakesEffectOnlyThroughANewVersionAndItsRule() {
        put(avro("order", ORDER));
        put(avro("basket", record("basket", "{\"name\":\"first\",\"type\":\"order\"}")));
        put(avro("day", record("day", "{\"name\":\"best\",\"type\":\"basket\"}")));
        put(avro("other", "\"int\""));
        put(avro("order", MORE));
        gateway.brokers.schemas.putAll(Map.of("shop", "day", "eu#shop", "other"));

        assertThat(get(SchemaActivation.Done.class, "POST", "schemas/order/activate", new SchemaActivation(2))
                        .stations())
                .isEmpty();
        get(JsonNode.class, "POST", "stations/shop/messages", Map.of("text", "{\"best\":{\"first\":{\"id\":1}}}"));

        put(new SchemaRequest("day", null, view("day").versions().getFirst().text(), null, SchemaRule.BACKWARD, null));

        assertThat(view("day").versions())
                .extracting(version -> version.references().getLast())
                .containsExactly(new SchemaView.Reference("order", 2), new SchemaView.Reference("order", 1));
        refuses(406, "best.first.sum", "POST", "schemas/day/activate", new SchemaActivation(2));
    }

    @Test
    void aProtobufFileWithoutMessagesHasVersionsButCannotBeAttached() {
        String text = "syntax = \"proto3\"; enum Aspect { STOP = 0; %s }";
        put(new SchemaRequest("signals", "protobuf", text.formatted("SLOW = 1;"), null, SchemaRule.FULL, null));
        put(new SchemaRequest("signals", null, text.formatted("reserved 1;"), null, null, null));

        get(JsonNode.class, "POST", "schemas/signals/activate", new SchemaActivation(2));
        get(JsonNode.class, "POST", "schemas/signals/activate", new SchemaActivation(1));

        refuses(406, "can only be imported", "POST", "stations/shop/schema", new StationSchema("signals", null));
    }

    @Test
    void removingSeveralSchemasDetachesNothingIfOneIsStillReferenced() {
        put(avro("order", ORDER));
        put(avro("basket", record("basket", "{\"name\":\"first\",\"type\":\"order\"}")));
        gateway.brokers.schemas.put("shop", "order");

        old(406, "DELETE", "schemas/removeSchema", "{\"schema_names\":[\"order\"]}");
        assertThat(gateway.brokers.schemas).containsEntry("shop", "order");

        old(200, "DELETE", "schemas/removeSchema", "{\"schema_names\":[\"order\",\"basket\"]}");
        assertThat(get(SchemasView.class, "GET", "schemas", null).schemas()).isEmpty();
    }

    @Test
    void whatTheConsoleSendsIsHeldAgainstTheSchema() {
        put(avro("order", ORDER));
        gateway.brokers.schemas.put("shop", "order");
        refuses(
                406,
                "version 1 of schema order: id is required but missing (rule required, field id)",
                "POST",
                "stations/shop/messages",
                Map.of("text", "{}"));
        get(JsonNode.class, "POST", "stations/shop/messages", Map.of("text", "{\"id\":1}"));
        assertThat(gateway.brokers.messages("shop$1")).hasSize(1);
        assertThat(gateway.brokers.misfits).singleElement().satisfies(report -> {
            assertThat(report.at("/producer/name").asString()).isEqualTo("console");
            assertThat(report.at("/message/data").asString()).isEqualTo("7b7d");
            assertThat(report.path("partition_number").asInt()).isEqualTo(1);
        });
    }

    @Test
    void aSchemaThatBrokersCouldNotKeepIsRefusedByItsSize() {
        refuses(
                406,
                "the schema has 1,000,000 bytes, which exceeds the limit of 250,000",
                "POST",
                "schemas",
                avro("order", ORDER + " ".repeat(1_000_000 - ORDER.length())));
    }

    @Test
    void aPayloadIsReadByAnyVersionOrByATextThatIsSentAlong() {
        put(avro("order", ORDER));
        put(avro("order", MORE));
        String path = "stations/shop/fields";
        String payload = Base64.getEncoder().encodeToString(new byte[] {8, 6});
        assertThat(get(PayloadFields.class, "POST", path, Map.of("payload", payload, "schema", "order", "version", 2))
                        .json())
                .isEqualTo("{\"id\":4,\"sum\":3}");
        assertThat(get(PayloadFields.class, "POST", path, Map.of("payload", payload, "schema", "order", "version", 1))
                        .position())
                .isEqualTo(1);
        String proto = "syntax = \"proto3\"; message A { string a = 1; } message B { int32 b = 1; }";
        assertThat(get(
                        PayloadFields.class,
                        "POST",
                        path,
                        new PayloadFields.Request(payload, null, null, "protobuf", proto, "B")))
                .isEqualTo(new PayloadFields("", 0, List.of("B", "A"), "{\"b\":6}", "", null));
        refuses(406, "Line 1", "POST", path, Map.of("kind", "protobuf", "text", "message {"));
        refuses(400, "'schema' and 'version', or 'kind' and 'text'", "POST", path, Map.of("payload", payload));
    }

    private JsonNode old(int status, String method, String path, String body) {
        HttpResponse<String> answer = call(method, gateway.api() + "/api/" + path, body, "Authorization", token);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return RunningGateway.json(answer);
    }

    @Test
    void olderClientsManageTheSameSchemas() {
        String text = "\"schema_content\":" + Json.mapper().writeValueAsString(ORDER);
        JsonNode made = old(
                200,
                "POST",
                "schemas/createNewSchema",
                "{\"name\":\"order\",\"type\":\"avro\",\"tags\":[{\"name\":\"eu\"}]," + text + "}");
        assertThat(made.path("created_by_username").asString()).isEqualTo("root");
        old(406, "POST", "schemas/createNewSchema", "{\"name\":\"order\",\"type\":\"avro\"," + text + "}");
        old(555, "POST", "schemas/validateSchema", "{\"schema_type\":\"avro\",\"schema_content\":\"{\"}");
        JsonNode valid = old(200, "POST", "schemas/validateSchema", "{\"schema_type\":\"avro\"," + text + "}");
        assertThat(valid.toString()).isEqualTo("{\"is_valid\":true}");

        String more = "\"schema_content\":" + Json.mapper().writeValueAsString(MORE);
        JsonNode details = old(200, "POST", "schemas/createNewVersion", "{\"schema_name\":\"order\"," + more + "}");
        assertThat(details.path("versions").get(0).path("version_number").asInt())
                .isEqualTo(2);
        assertThat(details.path("versions").get(0).path("active").asBoolean()).isFalse();
        JsonNode used =
                old(200, "POST", "stations/useSchema", "{\"station_names\":[\"shop\"],\"schema_name\":\"order\"}");
        assertThat(used.toString())
                .isEqualTo("{\"name\":\"order\",\"schema_type\":\"avro\",\"version_number\":1,"
                        + "\"updates_available\":false}");
        old(200, "PUT", "schemas/rollBackVersion", "{\"schema_name\":\"order\",\"version_number\":2}");
        JsonNode ofStation = old(200, "GET", "stations/getUpdatesForSchemaByStation?station_name=shop", "");
        assertThat(ofStation.path("versions")).hasSize(1);
        assertThat(ofStation.path("versions").get(0).path("version_number").asInt())
                .isEqualTo(2);
        JsonNode row = old(200, "GET", "schemas/getAllSchemas", "").get(0);
        assertThat(row.path("used").asBoolean()).isTrue();
        assertThat(row.path("active_version_number").asInt()).isEqualTo(2);
        assertThat(row.path("tags").get(0).path("name").asString()).isEqualTo("eu");

        old(200, "DELETE", "schemas/removeSchema", "{\"schema_names\":[\"order\"]}");
        assertThat(gateway.brokers.schemas).isEmpty();
        old(406, "GET", "schemas/getSchemaDetails?schema_name=order", "");
    }

    @Test
    void aStationIsMadeWithItsSchema() {
        put(avro("order", ORDER));
        old(406, "POST", "stations/createStation", "{\"name\":\"late\",\"schema_name\":\"none\"}");
        assertThat(gateway.brokers.stations).doesNotContainKey("late");
        old(200, "POST", "stations/createStation", "{\"name\":\"late\",\"schema_name\":\"order\"}");
        assertThat(gateway.brokers.schemas).containsEntry("late", "order");
    }

    private SchemaTrial attempt(SchemaTrial.Request request) {
        return get(SchemaTrial.class, "POST", "schemas/order/try", request);
    }
}
