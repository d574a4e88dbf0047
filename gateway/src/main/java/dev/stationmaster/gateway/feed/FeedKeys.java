package dev.stationmaster.gateway.feed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.gateway.Json;
import java.net.URLEncoder;
import java.time.Clock;
import java.util.Optional;

/// Maps the keys of the feed to the routes that have their values.
final class FeedKeys {
    private final ApiReader api;
    private final Clock clock;

    FeedKeys(ApiReader api, Clock clock) {
        this.api = api;
        this.clock = clock;
    }

    /// An unknown key never has a value.
    SnapshotSource source(String user, String key) {
        String[] parts = key.split("\\.", 2);
        String argument = parts.length == 1 ? "" : parts[1];
        return switch (parts[0]) {
            case "station_overview_data" -> {
                // A station's name may contain dots.
                int dot = argument.lastIndexOf('.');
                yield dot < 0
                        ? Optional::empty
                        : route(
                                user,
                                "monitoring/getStationOverviewData?station_name=" + encode(argument.substring(0, dot))
                                        + "&partition_number=" + encode(argument.substring(dot + 1)),
                                "");
            }
            case "poison_message_journey_data" ->
                route(user, "stations/getPoisonMessageJourney?message_id=" + encode(argument), "");
            case "syslogs_data" -> {
                String[] filter = (argument.isEmpty() ? "external" : argument).split("\\.", 2);
                yield route(
                        user,
                        "monitoring/getSystemLogs?start_index=-1&log_type=" + encode(filter[0]) + "&log_source="
                                + encode(filter.length == 1 ? "empty" : filter[1]),
                        "");
            }
            default -> sourceWithoutArgument(user, key);
        };
    }

    private SnapshotSource sourceWithoutArgument(String user, String key) {
        return switch (key) {
            case "main_overview_data" -> route(user, "monitoring/getMainOverviewData", "");
            case "get_all_stations_data" -> route(user, "stations/getStations", "/stations");
            case "get_all_schema_data" -> route(user, "schemas/getAllSchemas", "");
            case "get_graph_overview" -> route(user, "monitoring/getGraphOverview", "");
            case "get_async_tasks" -> tasks(user);
            case "get_system_messages" -> new SystemMessages(tasks(user), clock);
            default -> Optional::empty;
        };
    }

    private SnapshotSource tasks(String user) {
        return route(user, "asyncTasks/getAsyncTasks", "/async_tasks");
    }

    /// @param pointer the part of the response to publish, `""` for all of it
    private SnapshotSource route(String user, String target, String pointer) {
        return () -> api.get(user, "/api/" + target)
                .map(body -> Json.mapper().readTree(body).at(pointer));
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, UTF_8);
    }
}
