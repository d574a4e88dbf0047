package dev.stationmaster.gateway.bucket;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ObjectsView;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/// The message that describes an object. Any client with write permission can have written it.
record ObjectMetadata(String name, String subject, long revision, long storedMillis, ObjectNode json) {
    /// Excludes wildcards, with which the chunks of other objects would be read or purged.
    private static final Pattern CHUNK_ID = Pattern.compile("[A-Za-z0-9_-]{1,128}");

    /// Invalid JSON results in an object without content, which can be deleted or replaced.
    static ObjectMetadata of(String name, BucketMessage message) {
        ObjectNode json;
        try {
            json = Json.mapper().readTree(message.payload()) instanceof ObjectNode object
                    ? object
                    : Json.mapper().createObjectNode();
        } catch (JacksonException _) {
            json = Json.mapper().createObjectNode();
        }
        return new ObjectMetadata(name, message.subject(), message.sequence(), message.storedMillis(), json);
    }

    boolean isDeleted() {
        return json.path("deleted").asBoolean(false);
    }

    long size() {
        return json.path("size").asLong(0);
    }

    String digest() {
        return json.path("digest").asString("");
    }

    Optional<String> chunkId() {
        return Optional.of(json.path("nuid").asString("")).filter(CHUNK_ID.asMatchPredicate());
    }

    /// Empty unless it is a link.
    String linkedStore() {
        return json.at("/options/link/bucket").asString("");
    }

    /// Empty unless it is a link to an object.
    String linkedObject() {
        return json.at("/options/link/name").asString("");
    }

    ObjectsView.StoredObject view() {
        return new ObjectsView.StoredObject(
                name,
                json.path("description").asString(""),
                size(),
                digest(),
                revision,
                storedMillis,
                linkedObject().isEmpty() ? linkedStore() : linkedStore() + "/" + linkedObject());
    }
}
