package dev.stationmaster.engine.backup;

import dev.stationmaster.engine.contract.RestoreSubjects;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupClient;
import dev.stationmaster.engine.jsapi.Answers;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Serves [RestoreSubjects] to the gateway. Thread-safe; each request that waits has a virtual thread.
public final class RestoreApi {

    private static final Logger LOG = LoggerFactory.getLogger(RestoreApi.class);
    private static final String DATA = RestoreSubjects.PREFIX + "DATA.";

    private final Router router;
    private final Answers answers;
    private final RestoreTargets targets;
    private final GroupClient groups;
    private final FeatureLevel features;

    /// By the subject of their chunks.
    private final Map<String, ArchiveChunks> loads = new ConcurrentHashMap<>();

    public RestoreApi(Router router, RestoreTargets targets, GroupClient groups, FeatureLevel features) {
        this.router = router;
        this.answers = new Answers(router);
        this.targets = targets;
        this.groups = groups;
        this.features = features;
    }

    /// Called once, before clients connect.
    public void serve() {
        router.serve(RestoreSubjects.PREFIX + ">", this::handle);
    }

    private void handle(Message request, ClientIdentity from) {
        if (!from.internal()) {
            answers.send(request.reply(), response("only the gateway may send requests to " + request.subject()));
        } else if (request.subject().startsWith(DATA)) {
            ArchiveChunks chunks = loads.get(request.subject());
            if (chunks == null || !chunks.offer(request)) {
                answers.send(request.reply(), response("the node has no such restore in progress"));
            }
        } else {
            Thread.ofVirtual().name("restore").start(() -> run(request));
        }
    }

    private void run(Message request) {
        try {
            switch (request.subject()) {
                case RestoreSubjects.CREATE_STATION ->
                    targets.createStation(
                            JsonMapper.shared().readValue(request.payload(), StationsReply.Station.class),
                            RequestBody.parse(request.payload()));
                case RestoreSubjects.CREATE_STREAM -> targets.createStream(RequestBody.parse(request.payload()));
                case RestoreSubjects.LOAD_NOTHING -> {
                    RequestBody body = RequestBody.parse(request.payload());
                    new PartitionLoader(targets.find(body), null, groups, features)
                            .loadNothing(body.number("lastSequence", 0));
                }
                case RestoreSubjects.LOAD, RestoreSubjects.LOAD_RENAMED -> {
                    load(request);
                    return;
                }
                default -> throw new RestoreException("unknown request " + request.subject());
            }
            answers.send(request.reply(), response(""));
        } catch (RuntimeException e) {
            answers.send(request.reply(), failure(e));
        }
    }

    private void load(Message request) {
        RequestBody body = RequestBody.parse(request.payload());
        Renaming renaming = request.subject().equals(RestoreSubjects.LOAD_RENAMED)
                ? new Renaming(body.string("from"), body.string("to"))
                : null;
        PartitionLoader loader = new PartitionLoader(targets.find(body), renaming, groups, features);
        String subject = DATA + UUID.randomUUID();
        ArchiveChunks chunks = new ArchiveChunks(reply -> answers.send(reply, response("")));
        loads.put(subject, chunks);
        try {
            answers.send(request.reply(), response("").put("subject", subject));
            ObjectNode result = load(loader, chunks);
            chunks.awaitUnanswered().ifPresent(reply -> answers.send(reply, result));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            loads.remove(subject);
        }
    }

    private static ObjectNode load(PartitionLoader loader, ArchiveChunks chunks) throws InterruptedException {
        try {
            loader.load(chunks);
            return response("");
        } catch (IOException | RuntimeException e) {
            return failure(e);
        }
    }

    private static ObjectNode failure(Exception cause) {
        LOG.warn("Failed to restore from a backup: {}", cause.toString());
        return response(Objects.requireNonNullElse(cause.getMessage(), "the stream's archive is incomplete"));
    }

    private static ObjectNode response(String error) {
        return JsonNodeFactory.instance.objectNode().put("error", error);
    }
}
