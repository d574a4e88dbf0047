package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.ReplayEndpoints;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.contract.ReplayUpload;
import dev.stationmaster.gateway.jobs.Jobs;
import dev.stationmaster.gateway.replay.QueuedLettersQuery;
import dev.stationmaster.gateway.replay.ReplayKind;
import dev.stationmaster.gateway.watch.Watch;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/// Serves [ReplayEndpoints].
public record ReplayRoutes(Jobs jobs, ReplayKind replays, Watch watch) {
    public void addTo(ApiRouter router) {
        router.add(ReplayEndpoints.START, request -> {
            ReplayRequest body = request.body();
            return jobs.start(
                    replays.name(),
                    () -> replays.plan(body, request.rights()),
                    body.itemsPerSecond(),
                    Boolean.TRUE.equals(body.dryRun()),
                    request.user());
        });
        router.add(ReplayEndpoints.UPLOAD_PART, request -> {
            ReplayUpload part = request.body();
            List<ReplayUpload.Line> lines = Objects.requireNonNullElse(part.lines(), List.of());
            JsonNode sent = request.json().path("lines");
            for (int i = 0; i < lines.size(); i++) {
                requireExported(
                        lines.get(i).label(), sent.path(i).path("message").propertyNames());
            }
            return replays.upload(request.rights(), ReplayEndpoints.UPLOAD.of(request), part);
        });
        router.add(
                ReplayEndpoints.LIST_DEAD_LETTER_QUEUES,
                request -> QueuedLettersQuery.view(
                        ReplayEndpoints.READ.of(request).equals("polled")
                                ? watch.look().queuedLetters()
                                : watch.readQueuedLetters(),
                        request.rights(),
                        ReplayEndpoints.STATION.of(request),
                        Instant.now()));
    }

    /// Other tools also write `text` or `payload`, with another meaning. Our own listings have more fields than an
    /// export, but always these three.
    private static void requireExported(String label, Collection<String> fields) {
        if (fields.containsAll(List.of("partition", "sequence", "headers"))) {
            return;
        }
        for (String field : fields) {
            if (!ReplayUpload.Content.FIELDS.contains(field)) {
                throw Refusal.invalid(label + " cannot be replayed: an exported message has no field '" + field
                        + "'. Import the files of other tools with 'stationmaster replay --file'");
            }
        }
    }
}
