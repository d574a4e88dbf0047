package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.ReplicaDigest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Serves [#SUBJECT]: drives the steps of a [ReplicaDigest] on the node that the request names. Thread-safe; no call
/// blocks.
record DigestApi(Directory directory, GroupHost groups) {
    static final String SUBJECT = "$SM.API.REPLICA.DIGEST";

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final long STEP_TIMEOUT_SECONDS = 10;

    CompletableFuture<JsonNode> digest(byte[] request) {
        JsonNode body;
        try {
            body = JSON.readTree(request);
        } catch (JacksonException _) {
            body = JSON.missingNode();
        }
        if (!body.path("stream").isString() || !body.path("node").isInt()) {
            return CompletableFuture.completedFuture(
                    error("the request must be JSON such as {\"stream\":\"orders\",\"node\":2}"));
        }
        String name = body.path("stream").asString();
        int node = body.path("node").asInt();
        StreamRef stream = directory.stream(name);
        if (stream == null) {
            return CompletableFuture.completedFuture(error("stream " + name + " does not exist"));
        }
        List<Integer> members = groups.members(stream.group());
        if (!members.contains(node)) {
            return CompletableFuture.completedFuture(error(
                    "node " + node + " has no replica of stream " + name + "; its replicas are on nodes " + members));
        }
        CompletableFuture<JsonNode> result = new CompletableFuture<>();
        step(stream, node, ReplicaDigest.START, result);
        return result;
    }

    private void step(StreamRef stream, int node, ReplicaDigest before, CompletableFuture<JsonNode> result) {
        var _ = groups.askReplica(stream.group(), node, before.request(stream.id()))
                .orTimeout(STEP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .whenCompleteAsync((reply, failure) -> {
                    if (failure != null) {
                        result.complete(error("the replica on node " + node + " did not respond: " + failure));
                        return;
                    }
                    if (reply.length == 0) {
                        result.complete(
                                error("the replica on node " + node + " does not have stream " + stream.name()));
                        return;
                    }
                    ReplicaDigest digest = ReplicaDigest.read(ByteBuffer.wrap(reply));
                    if (digest.isComplete()) {
                        result.complete(json(stream, node, digest));
                    } else {
                        step(stream, node, digest, result);
                    }
                });
    }

    private static JsonNode json(StreamRef stream, int node, ReplicaDigest digest) {
        return JSON.createObjectNode()
                .put("node", node)
                .put("stream", stream.name())
                .put("group", stream.group().name())
                .put("appliedIndex", digest.appliedIndex())
                .put("messages", digest.messages())
                .put("firstSequence", digest.firstSequence())
                .put("lastSequence", digest.lastSequence())
                .put("messageDigest", digest.messageDigest())
                .put("consumers", digest.consumers())
                .put("consumerDigest", digest.consumerDigest())
                .put("damagedRecords", digest.damagedRecords())
                .put("stable", digest.stable());
    }

    private static JsonNode error(String text) {
        return JSON.createObjectNode().put("error", text);
    }
}
