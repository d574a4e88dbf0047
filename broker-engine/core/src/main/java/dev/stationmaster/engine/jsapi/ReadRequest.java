package dev.stationmaster.engine.jsapi;

import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A node's request for a [ReadPage] of a stream, sent on [LeaderSubjects#READ]. The leader keeps no position, so the
/// request can be repeated to any leader.
///
/// @param from first sequence to look at; [#END] for no messages, [#LAST] for the newest one that matches
/// @param filters subject patterns
/// @param bytesMax the page ends with the message that reaches this size
/// @param waitMillis how long the leader may wait while the stream has nothing at or after `from`
public record ReadRequest(long from, List<String> filters, int bytesMax, long waitMillis) {
    public static final long END = 0;
    public static final long LAST = -1;

    public ReadRequest {
        filters = List.copyOf(filters);
    }

    public static ReadRequest parse(byte[] payload) {
        RequestBody body = RequestBody.parse(payload);
        return new ReadRequest(
                body.number("from", END), body.strings("filters"), body.count("bytes", 1), body.number("wait", 0));
    }

    public byte[] toBytes() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("from", from)
                .put("bytes", bytesMax)
                .put("wait", waitMillis);
        filters.forEach(json.putArray("filters")::add);
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
