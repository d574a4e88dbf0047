package dev.stationmaster.gateway.feed;

import dev.stationmaster.gateway.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/// The key `get_system_messages`: one message for each job that finishes during the subscription, listed for 20 s.
final class SystemMessages implements SnapshotSource {
    private static final Duration LIFETIME = Duration.ofSeconds(20);

    private final SnapshotSource tasks;
    private final Clock clock;
    private final List<SystemMessage> messages = new ArrayList<>();

    /// Ids of the tasks that had finished at the last read; null before the first.
    private @Nullable Set<Long> finished;

    private record SystemMessage(String id, String type, String text, Instant start) {
        Instant end() {
            return start.plus(LIFETIME);
        }
    }

    SystemMessages(SnapshotSource tasks, Clock clock) {
        this.tasks = tasks;
        this.clock = clock;
    }

    @Override
    public Optional<JsonNode> read() {
        Instant now = clock.instant();
        tasks.read().ifPresent(current -> addFinished(current, now));
        messages.removeIf(message -> !now.isBefore(message.end()));
        ArrayNode json = Json.mapper().createArrayNode();
        messages.forEach(message -> json.addObject()
                .put("id", message.id())
                .put("message_type", message.type())
                .put("message_payload", message.text())
                .put("start_time", message.start().toString())
                .put("end_time", message.end().toString())
                .put("ui_page", ""));
        return Optional.of(json);
    }

    private void addFinished(JsonNode current, Instant now) {
        Set<Long> ids = new HashSet<>();
        for (JsonNode task : current) {
            String status = task.path("status").asString("");
            long id = task.path("id").asLong(0);
            if (status.equals("running")) {
                continue;
            }
            ids.add(id);
            if (finished != null && !finished.contains(id)) {
                boolean completed = status.equals("completed");
                String text = "Resending the dead letters of station "
                        + task.path("station_name").asString("")
                        + (completed
                                ? " completed"
                                : " failed: " + task.path("failure_reason").asString(""));
                messages.add(
                        new SystemMessage(UUID.randomUUID().toString(), completed ? "success" : "error", text, now));
            }
        }
        finished = ids;
    }
}
