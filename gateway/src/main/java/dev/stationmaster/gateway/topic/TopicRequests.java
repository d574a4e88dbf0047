package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.RetainedRequests;
import dev.stationmaster.engine.contract.SubjectReply;
import dev.stationmaster.engine.contract.SubjectRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// The requests about topics to the brokers. Thread-safe; they block, and fail with a [Refusal] of kind `UNAVAILABLE`.
record TopicRequests(BrokerLink link) {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration CLEAR_TIMEOUT = Duration.ofSeconds(15);

    SubjectReply ask(TopicPartition partition, SubjectRequest request) {
        String what = "partition " + partition.label();
        SubjectReply reply = Json.read(
                send(what, SubjectRequest.SUBJECTS + partition.stream(), request, READ_TIMEOUT), SubjectReply.class);
        if (reply.result() != BrowsePage.Result.READ && reply.result() != BrowsePage.Result.UNKNOWN_STREAM) {
            throw unavailable(what, "its leader returned " + reply.result());
        }
        return reply;
    }

    RetainedRequests.Changes retainedChanges(long afterRevision) {
        return Json.mapper()
                .treeToValue(
                        retained(RetainedRequests.CHANGES, new RetainedRequests.Cursor(afterRevision), READ_TIMEOUT),
                        RetainedRequests.Changes.class);
    }

    List<RetainedRequests.Head> retainedPayloads(Set<String> topics, int bytesMax) {
        JsonNode response =
                retained(RetainedRequests.READ, new RetainedRequests.Read(List.copyOf(topics), bytesMax), READ_TIMEOUT);
        return Json.mapper()
                .treeToValue(response, RetainedRequests.Payloads.class)
                .messages();
    }

    void clearRetained(List<RetainedRequests.Change> messages) {
        retained(RetainedRequests.CLEAR, new RetainedRequests.Revisions(revisions(messages)), CLEAR_TIMEOUT);
    }

    private static List<RetainedRequests.Revision> revisions(List<RetainedRequests.Change> messages) {
        return messages.stream()
                .map(message -> new RetainedRequests.Revision(message.topic(), message.revision()))
                .toList();
    }

    private JsonNode retained(String subject, Object request, Duration timeout) {
        JsonNode response = Json.mapper().readTree(send("the retained messages", subject, request, timeout));
        if (response.has("error")) {
            throw unavailable("the retained messages", response.path("error").asString(""));
        }
        return response;
    }

    private byte[] send(String what, String subject, Object request, Duration timeout) {
        try {
            return link.request(subject, Json.bytes(request), timeout);
        } catch (BrokerException e) {
            throw unavailable(what, e.text());
        }
    }

    static Refusal unavailable(String what, String reason) {
        return new Refusal(
                Refusal.Kind.UNAVAILABLE,
                "SM-BROKERS-UNAVAILABLE",
                "Failed to access " + what + " (" + reason + "); try again shortly");
    }
}
