package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.DeadLetter.Delivery;
import java.sql.Connection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/// Deliveries of a dead letter as JSON: `{"group", "at", "client", "outcome"}` each, `at` in nanoseconds since 1970,
/// for
/// a message that is refused comes again within the same millisecond.
final class Trail {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final long SECOND = 1_000_000_000L;

    private Trail() {}

    static String toJson(Connection connection, List<Delivery> trail) {
        ArrayNode all = JSON.createArrayNode();
        for (Delivery delivery : trail) {
            all.addObject()
                    .put("group", StorableText.of(connection, delivery.group()))
                    .put("at", ChronoUnit.NANOS.between(Instant.EPOCH, delivery.at()))
                    .put("client", StorableText.of(connection, delivery.client()))
                    .put("outcome", delivery.outcome().name().toLowerCase(Locale.ROOT));
        }
        return all.toString();
    }

    static List<Delivery> fromJson(String json) {
        List<Delivery> trail = new ArrayList<>();
        for (JsonNode delivery : JSON.readTree(json)) {
            long at = delivery.get("at").asLong();
            trail.add(new Delivery(
                    delivery.get("group").asString(),
                    Instant.ofEpochSecond(Math.floorDiv(at, SECOND), Math.floorMod(at, SECOND)),
                    delivery.get("client").asString(),
                    Delivery.Outcome.valueOf(delivery.get("outcome").asString().toUpperCase(Locale.ROOT))));
        }
        return trail;
    }
}
