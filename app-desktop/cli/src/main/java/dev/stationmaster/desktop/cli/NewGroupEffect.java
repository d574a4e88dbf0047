package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.TimingHeaders;
import io.nats.client.Connection;
import io.nats.client.Message;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/// What creating a consumer group does to an ack-based station. It is read from the brokers, because an application
/// user cannot use the management API.
///
/// @param unclaimed stored messages that are kept only because there is no group yet
record NewGroupEffect(long unclaimed) {
    private static final int CONSUMER_NOT_FOUND = 10_014;
    /// As long as a request waits for a leader.
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// Empty if the station does not exist or is not ack-based, or if the group exists. Also empty if the brokers do
    /// not tell, which the request that creates the group then reports.
    static Optional<NewGroupEffect> of(Connection connection, String station, String group)
            throws InterruptedException {
        // The names become tokens of a subject; the brokers refuse any other name with their own message.
        if (!isToken(station) || !isToken(group)) {
            return Optional.empty();
        }
        JsonNode stream = streamInfo(connection, station, 1);
        if (!stream.at("/config/retention").asString("").equals("interest")) {
            return Optional.empty();
        }
        String consumer = StationClient.stream(station, 1) + "." + StationClient.internal(group);
        if (request(connection, "CONSUMER.INFO." + consumer, Map.of())
                        .at("/error/err_code")
                        .asInt(0)
                != CONSUMER_NOT_FOUND) {
            return Optional.empty();
        }
        long unclaimed = 0;
        for (int partition = 1; stream.has("state"); stream = streamInfo(connection, station, ++partition)) {
            JsonNode state = stream.path("state");
            if (state.path("consumer_count").asInt(0) == 0) {
                long schedules = state.path("subjects")
                        .valueStream()
                        .mapToLong(JsonNode::asLong)
                        .sum();
                unclaimed += state.path("messages").asLong(0) - schedules;
            }
        }
        return Optional.of(new NewGroupEffect(unclaimed));
    }

    static boolean isToken(String name) {
        return name.matches("[A-Za-z0-9._-]{1,128}");
    }

    static JsonNode streamInfo(Connection connection, String station, int partition) throws InterruptedException {
        String stream = StationClient.stream(station, partition);
        return request(
                connection, "STREAM.INFO." + stream, Map.of("subjects_filter", TimingHeaders.scheduleSubject(stream)));
    }

    static JsonNode request(Connection connection, String call, Map<String, ?> body) throws InterruptedException {
        Message reply = connection.request("$JS.API." + call, body.isEmpty() ? new byte[0] : Json.bytes(body), TIMEOUT);
        return reply == null ? MissingNode.getInstance() : Json.mapper().readTree(reply.getData());
    }
}
