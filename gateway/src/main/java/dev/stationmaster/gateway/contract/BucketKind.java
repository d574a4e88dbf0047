package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.stationmaster.engine.contract.StationsReply;

/// The two kinds of bucket that NATS clients keep in a stream.
public enum BucketKind {
    KEY_VALUE("kv", "KV_"),
    OBJECT_STORE("object", "OBJ_");

    private final String word;
    private final String streamPrefix;

    BucketKind(String word, String streamPrefix) {
        this.word = word;
        this.streamPrefix = streamPrefix;
    }

    @JsonValue
    public String word() {
        return word;
    }

    /// The name of the bucket's stream.
    public String stream(String bucket) {
        return streamPrefix + bucket;
    }

    /// The name under which the stream is listed among the stations, and to which roles apply.
    public String station(String bucket) {
        return StationsReply.STREAM + stream(bucket);
    }
}
