package dev.stationmaster.gateway.permission;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.http.Response;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Takes out of an answer the stations that its caller may not read. Lists that are paged or summed up leave them
/// out by themselves, before they do that.
public final class Sieves {
    private Sieves() {}

    /// What happened to several stations at once names them in its sentence.
    public static boolean shows(Rights rights, EventView event) {
        String station = event.about().station();
        return event.kind() == EventKind.NODE_DOWN
                || event.kind() == EventKind.NODE_UP
                || event.kind() == EventKind.UNWATCHED
                || rights.mayRead(station == null ? Call.ALL : station);
    }

    static Response sift(String route, Rights rights, Response response) {
        if (rights.readsAll() || response.status() != 200 || !(response.body() instanceof Response.Body.Bytes whole)) {
            return response;
        }
        Consumer<JsonNode> sieve = of(route, rights);
        if (sieve == null) {
            return response;
        }
        JsonNode answer = Json.mapper().readTree(whole.bytes());
        sieve.accept(answer);
        return Response.json(200, Json.bytes(answer));
    }

    private static @Nullable Consumer<JsonNode> of(String route, Rights rights) {
        return switch (route) {
            case "GET /api/console/cluster", "GET /api/console/overview" -> answer -> cluster(answer, rights);
            case "GET /api/console/history/nodes", "GET /api/console/history/stations/{name}" ->
                answer -> events(answer, rights);
            case "GET /api/stations/getAllStations" -> answer -> stations(answer, "/name", rights);
            case "GET /api/stations/getStations" ->
                answer -> stations(answer.path("stations"), "/station/name", rights);
            case "GET /api/console/jobs" ->
                answer -> keep(
                        answer.path("jobs"), job -> job.path("user").asString().equals(rights.user()));
            case "GET /api/console/schemas",
                    "GET /api/console/schemas/{name}",
                    "POST /api/console/schemas/{name}/activate" ->
                answer -> answer.findValues("stations").forEach(names -> stations(names, "", rights));
            case "GET /api/schemas/getSchemaDetails",
                    "POST /api/schemas/createNewVersion",
                    "PUT /api/schemas/rollBackVersion",
                    "GET /api/stations/getUpdatesForSchemaByStation" ->
                answer -> stations(answer.path("used_stations"), "", rights);
            default -> null;
        };
    }

    private static void cluster(JsonNode answer, Rights rights) {
        stations(answer.path("partitions"), "/station", rights);
        events(answer, rights);
        if (answer.path("trouble") instanceof ObjectNode trouble) {
            JsonNode named = trouble.path("stations");
            int before = named.size();
            stations(named, "", rights);
            if (named.size() < before) {
                trouble.put("more", trouble.path("more").asInt() + before - named.size());
                ((ObjectNode) answer)
                        .put(
                                "sentence",
                                "The cluster is " + answer.path("state").asString() + ".");
            }
        }
    }

    private static void events(JsonNode answer, Rights rights) {
        keep(answer.path("events"), event -> shows(rights, Json.mapper().treeToValue(event, EventView.class)));
    }

    /// @param name JSON pointer to the station within an item
    private static void stations(JsonNode list, String name, Rights rights) {
        keep(list, item -> rights.mayRead(item.at(name).stringValue(Call.ALL)));
    }

    private static void keep(JsonNode list, Predicate<JsonNode> wanted) {
        if (list instanceof ArrayNode items) {
            items.removeIf(wanted.negate());
        }
    }
}
