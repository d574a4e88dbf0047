package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.ReplicaDigest;
import dev.stationmaster.engine.replication.GroupId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Serves [#SUBJECT]: drives the steps of a [ReplicaDigest] on the node that the request names. Thread-safe; no call
/// blocks.
record DigestApi(Directory directory, GroupHost groups) {
    static final String SUBJECT = "$SM.API.REPLICA.DIGEST";

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final long STEP_TIMEOUT_SECONDS = 10;
    private static final int CATCH_UP_POLLS = 40;
    private static final Executor AFTER_POLL_DELAY = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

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
        var _ = catchUp(groups, stream.group(), stream.id(), node)
                .whenComplete((_, _) -> step(stream, node, ReplicaDigest.START, result));
        return result;
    }

    /// A follower learns of a commit only with the next heartbeat, and until then would seem to differ from its leader.
    static CompletableFuture<Void> catchUp(GroupHost groups, GroupId group, long streamId, int node) {
        IntFunction<CompletableFuture<Long>> appliedIndex = asked -> groups.askReplica(
                        group, asked, ReplicaDigest.START.request(streamId))
                .thenApply(reply -> ReplicaDigest.read(ByteBuffer.wrap(reply)).appliedIndex())
                .orTimeout(1, TimeUnit.SECONDS);
        int leader = groups.leader(group);
        return leader == 0 || leader == node
                ? CompletableFuture.completedFuture(null)
                : appliedIndex
                        .apply(leader)
                        .thenCompose(target -> poll(() -> appliedIndex.apply(node), target, CATCH_UP_POLLS));
    }

    private static CompletableFuture<Void> poll(Supplier<CompletableFuture<Long>> index, long target, int pollsLeft) {
        return index.get().thenCompose(reached -> {
            CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
            return reached >= target || pollsLeft == 0
                    ? done
                    : done.thenComposeAsync(_ -> poll(index, target, pollsLeft - 1), AFTER_POLL_DELAY);
        });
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
