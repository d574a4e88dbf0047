package dev.stationmaster.gateway;

import static dev.stationmaster.gateway.RunningGateway.call;
import static dev.stationmaster.gateway.RunningGateway.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.StationDefaultsView;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Values of the management API that make no sense, or are not named: nothing else is made of them.
@IntegrationTest
class StationSettingsTest {
    private static RunningGateway gateway;
    private static String token;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway();
        token = "Bearer " + gateway.adminToken();
        gateway.brokers.station("kept", 2);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> ask(String method, String path, String body) {
        return call(method, gateway.api() + "/api/" + path, body, "Authorization", token);
    }

    @Test
    void stationDefaultsAreChangedOneByOne() {
        String path = "console/station-defaults";
        assertThat(defaults(ask("GET", path, "")))
                .isEqualTo(new StationDefaultsView("message_age_sec", 604_800, 1, false, false));

        assertThat(defaults(ask("POST", path, "{\"replicas\":3}")))
                .isEqualTo(new StationDefaultsView("message_age_sec", 604_800, 3, false, true));
        ask("POST", path, "{\"retentionType\":\"bytes\",\"retentionValue\":5000}");

        assertThat(defaults(ask("GET", path, ""))).isEqualTo(new StationDefaultsView("bytes", 5000, 3, true, true));
    }

    private static StationDefaultsView defaults(HttpResponse<String> response) {
        return Json.mapper().readValue(response.body(), StationDefaultsView.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}|Nothing to change",
                "{\"replicas\":2,\"retentionType\":\"messages\",\"retentionValue\":9}|replicas is 2 (expected: 1, 3 or 5)",
                "{\"retentionValue\":600}|must be set together",
                "{\"retentionType\":\"ack_based\"}|cannot be 'ack_based'",
                "{\"replicas\":5,\"retentionType\":\"message_age_sec\",\"retentionValue\":119}|is 119 (expected: 120 to",
                "{\"retentionType\":\"bytes\",\"retentionValue\":0}|is 0 (expected: 1 to"
            })
    void invalidStationDefaultsChangeNothing(String body, String message) {
        String before = ask("GET", "console/station-defaults", "").body();

        HttpResponse<String> response = ask("POST", "console/station-defaults", body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(message);
        assertThat(ask("GET", "console/station-defaults", "").body()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "POST|stations/createStation|{\"name\":\"a\",\"partitions_number\":\"x\"}"
                        + "|partitions_number is \"x\" (expected: an integer)",
                "POST|stations/createStation|{\"name\":\"a\",\"partitions_number\":1.5}"
                        + "|partitions_number is 1.5 (expected: an integer)",
                "POST|stations/createStation|{\"name\":\"a\",\"partitions_number\":4294967297}"
                        + "|partitions_number is 4294967297 (expected: an integer between -2147483648 and 2147483647)",
                "POST|stations/createStation|{\"name\":\"a\",\"retention_value\":1e30}"
                        + "|retention_value is 1.0E30 (expected: an integer)",
                "POST|stations/createStation|{\"name\":\"a\",\"dls_configuration\":{\"poison\":\"no\"}}"
                        + "|poison is \"no\" (expected: true or false)",
                "POST|stations/createStation|{\"name\":\"a\",\"dls_configuration\":[]}"
                        + "|dls_configuration is [] (expected: an object)",
                "PUT|stations/updateDlsConfig|{\"station_name\":\"kept\",\"poison\":0}"
                        + "|poison is 0 (expected: true or false)",
                "DELETE|stations/purgeStation|{\"station_name\":\"kept\",\"purge_station\":true,\"partitions_list\":[\"x\"]}|partitions_list"
                        + " is \"x\" (expected: an integer)",
                "DELETE|stations/purgeStation|{\"station_name\":\"kept\",\"purge_station\":true,\"partitions_list\":[3]}|partitions_list"
                        + " contains the unknown partition 3 (expected: [-1] for all, or any of [1, 2])",
                "DELETE|stations/removeStation|{\"station_names\":\"kept\"}"
                        + "|station_names is \"kept\" (expected: an array)",
                "POST|stations/dropDlsMessages|{\"dls_type\":\"all\"}"
                        + "|dls_type is \"all\" (expected: poison, schema or functions)",
                "POST|console/stations|{\"name\":\"a\",\"partitions\":\"x\"}|partitions is \"x\" (expected: an integer)",
                "POST|console/stations|{\"name\":\"a\",\"partitions\":1.5}|partitions is 1.5 (expected: an integer)",
                "POST|console/stations|{\"name\":\"a\",\"partitions\":4294967297}"
                        + "|partitions is 4294967297 (expected: an integer between -2147483648 and 2147483647)",
                "POST|console/stations|{\"name\":5}|name is 5 (expected: a string)",
                "POST|console/stations|{\"name\":\"a\",\"dlsPoison\":{}}|dlsPoison is {} (expected: true or false)",
                "POST|console/stations|[]|The request body is [] (expected: an object)",
                "POST|console/stations|{\"name\":|The request body is not valid JSON at line 1, column 9",
                "POST|console/stations/kept|{}|No changes specified (expected at least one of: retentionType, retentionValue,"
                        + " idempotencyWindowMillis, dlsPoison, dlsSchemaverse, dlsStation, addTags, removeTags, recording or replicas)",
                "POST|console/stations/kept|{\"partitions\":3}|The partitions setting of a station cannot be changed: partition keys would map to different partitions, which breaks message order",
                "POST|console/stations/kept|{\"retentionValue\":\"x\"}|retentionValue is \"x\" (expected: an integer)",
                "POST|console/stations/kept|{\"addTags\":[\"\"]}|Invalid tag \"\" in addTags: must be 1 to 20 characters",
                "POST|console/schemas|{\"name\":\"a\",\"rule\":\"most\"}|rule is \"most\" (expected: none, backward,"
                        + " forward, full)",
                "POST|console/nodes/4294967297/kill|{}"
                        + "|node is 4294967297 (expected: an integer between 0 and 2147483647)",
                "POST|console/deadletters/drop|{\"ids\":[1,\"x\"]}|ids[1] is \"x\" (expected: an integer)",
                "POST|console/deadletters/resend|{\"ids\":[1,null]}|ids[1] is null (expected: an integer)",
                "POST|console/stations/kept/messages|{\"text\":\"x\",\"headers\":{\"a\":\"x\\r\\nInjected: 1\"}}"
                        + "|Header a must not contain a line break",
                "POST|console/stations/kept/messages|{\"text\":\"x\",\"headers\":{\"a\":null}}"
                        + "|Header a has no value (expected: a single line of text)",
            })
    void isRefusedInWordsOfTheCaller(String method, String path, String body, String message) {
        Set<String> stations = Set.copyOf(gateway.brokers.stations.keySet());
        HttpResponse<String> answer = ask(method, path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
        assertThat(json(answer).path("message").asString()).isEqualTo(message);
        assertThat(gateway.brokers.stations).containsOnlyKeys(stations);
    }

    @Test
    void aSwitchThatIsNotNamedStaysAsItIs() {
        HttpResponse<String> answer = ask("PUT", "stations/updateDlsConfig", "{\"station_name\":\"kept\"}");
        assertThat(json(answer)).isEqualTo(Json.mapper().readTree("{\"poison\":true,\"schemaverse\":true}"));
        assertThat(gateway.brokers.lastUpdate).isEqualTo("{\"name\":\"kept\"}");
        answer = ask("PUT", "stations/updateDlsConfig", "{\"station_name\":\"kept\",\"poison\":false}");
        assertThat(json(answer)).isEqualTo(Json.mapper().readTree("{\"poison\":false,\"schemaverse\":true}"));
        assertThat(gateway.brokers.lastUpdate).isEqualTo("{\"name\":\"kept\",\"dlsPoison\":false}");
    }

    @Test
    void onlyWhatIsNamedIsChangedAndTheStationIsTheAnswer() {
        HttpResponse<String> answer = ask(
                "POST",
                "console/stations/Kept",
                "{\"retentionValue\":60,\"idempotencyWindowMillis\":1000,\"addTags\":[\"EU\",\"shop\"]}");
        assertThat(gateway.brokers.lastUpdate)
                .isEqualTo("{\"name\":\"kept\",\"retentionType\":\"message_age_sec\",\"retentionValue\":60,"
                        + "\"idempotencyWindowMillis\":1000}");
        assertThat(json(answer).path("settings").path("name").asString()).isEqualTo("kept");
        assertThat(json(answer).path("settings").path("tags").toString()).isEqualTo("[\"eu\",\"shop\"]");
        answer = ask("POST", "console/stations/kept", "{\"removeTags\":[\"eu\"]}");
        assertThat(json(answer).path("settings").path("tags").toString()).isEqualTo("[\"shop\"]");
    }

    @Test
    void whatTheBrokersRefuseLeavesTheTagsAlone() {
        gateway.brokers.refusal = "retentionValue is 0 (expected: 1 to 3153600000)";
        HttpResponse<String> answer =
                ask("POST", "console/stations/kept", "{\"retentionValue\":0,\"addTags\":[\"refused\"]}");
        gateway.brokers.refusal = "";
        assertThat(answer.statusCode()).isEqualTo(406);
        assertThat(json(answer).path("message").asString()).startsWith("retentionValue is 0 (expected");
        assertThat(gateway.metadata.tags().all()).noneMatch(tag -> tag.name().equals("refused"));
    }

    @ParameterizedTest
    @CsvSource({
        "messages, 3, 2, true",
        "messages, 5, 0, true",
        "bytes, 30, 2, false",
        "bytes, 50, 0, true",
        "message_age_sec, 3600, 0, true",
        // All are older than what comes a second from now.
        "message_age_sec, -1, 5, true",
    })
    void aDryRunCountsWhatWouldGo(String type, long value, long messages, boolean isExact) {
        gateway.brokers.station("full", 2);
        while (gateway.brokers.messages("full$2").size() < 5) {
            ask("POST", "console/stations/full/messages", "{\"text\":\"0123456789\",\"partition\":2}");
        }
        HttpResponse<String> answer = ask(
                "POST",
                "console/stations/full",
                "{\"dryRun\":true,\"retentionType\":\"" + type + "\",\"retentionValue\":" + value + "}");
        assertThat(gateway.brokers.lastUpdate).contains("\"dryRun\":true");
        assertThat(json(answer).path("removal").path("messages").asLong())
                .as(answer.body())
                .isEqualTo(messages);
        assertThat(json(answer).path("removal").path("isExact").asBoolean()).isEqualTo(isExact);
    }

    /// What the calls of older clients do with tags, once they work as they were meant to.
    @Test
    void tagsAreMadeHungOnAndTakenOff() {
        assertThat(json(ask("POST", "tags/createNewTag", "{\"name\":\"Old\",\"color\":\"1, 2, 3\"}"))
                        .path("name")
                        .asString())
                .isEqualTo("old");
        assertThat(ask("POST", "tags/createNewTag", "{\"name\":\"old\"}").statusCode())
                .isEqualTo(406);
        gateway.brokers.station("tagged", 1);
        String entity = "\"entity_type\":\"station\",\"entity_name\":\"tagged\"}";
        String add = "{\"tags_to_add\":[{\"name\":\"old\"},{\"name\":\"new\",\"color\":\"4, 5, 6\"}],";
        String both = "[{\"name\":\"new\",\"color\":\"4, 5, 6\"},{\"name\":\"old\",\"color\":\"1, 2, 3\"}]";
        for (int times = 0; times < 2; times++) {
            assertThat(ask("PUT", "tags/updateTagsForEntity", add + entity).body())
                    .isEqualTo(both);
        }
        assertThat(ask("GET", "tags/getTags?entity_type=station", "").body()).contains("\"old\"");
        assertThat(ask("GET", "tags/getTags?entity_type=schema", "").body()).isEqualTo("[]");
        assertThat(ask("PUT", "tags/updateTagsForEntity", "{\"tags_to_remove\":[\"new\"]," + entity)
                        .body())
                .isEqualTo("[{\"name\":\"old\",\"color\":\"1, 2, 3\"}]");
        ask("DELETE", "tags/removeTag", "{\"name\":\"old\"," + entity);
        assertThat(gateway.metadata.tags().of(TagStore.Kind.STATION, "tagged")).isEmpty();
        assertThat(ask("GET", "tags/getTags", "").body()).contains("\"new\"", "\"old\"");
        assertThat(ask("PUT", "tags/updateTagsForEntity", add + entity.replace("tagged", "none"))
                        .body())
                .isEqualTo("[]");
        assertThat(ask("DELETE", "tags/removeTag", "{\"name\":\"old\",\"entity_type\":\"x\"}")
                        .statusCode())
                .isEqualTo(406);
    }
}
