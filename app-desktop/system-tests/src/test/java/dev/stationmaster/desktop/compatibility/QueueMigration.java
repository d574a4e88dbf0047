package dev.stationmaster.desktop.compatibility;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// What the first start at feature level 6 changes in the queues of an [AmqpSample]: it rewrites their records, and
/// moves their length limit from the station to the group. Messages, positions, exchanges and bindings are unchanged.
final class QueueMigration {
    private static final String TOPOLOGY = "stream $SM_amqp_topology";

    private QueueMigration() {}

    /// Returns a fixture's contents as they are after the migration.
    static SortedMap<String, JsonNode> applyTo(SortedMap<String, JsonNode> stored) {
        SortedMap<String, JsonNode> migrated = withoutRevisions(stored);
        migrated.forEach((name, item) -> {
            if (name.matches("stream tasks\\d\\$1")) {
                ((ObjectNode) item.get("config")).put("max_msgs", -1);
            } else if (name.matches("consumer tasks\\d\\$1 amqp")) {
                ((ObjectNode) item.at("/config/metadata"))
                        .put("stationmaster.queue", "overflow=drop-head max-length=100");
            }
        });
        return migrated;
    }

    /// Returns a copy that identifies the record of a queue by its subject. [AmqpSample#assertWorks] checks its fields.
    static SortedMap<String, JsonNode> withoutRevisions(SortedMap<String, JsonNode> contents) {
        SortedMap<String, JsonNode> copy = new TreeMap<>();
        contents.forEach((name, item) -> {
            String subject = item.path("subject").asString("");
            if (subject.startsWith("$SM.RECORDS.amqp_topology.queue.")) {
                copy.put("queue record " + subject, JsonNodeFactory.instance.objectNode());
            } else {
                copy.put(name, item.deepCopy());
            }
        });
        if (copy.get(TOPOLOGY) instanceof ObjectNode stream) {
            ((ObjectNode) stream.get("state")).remove(List.of("bytes", "last_seq", "last_ts", "num_deleted"));
        }
        return copy;
    }
}
