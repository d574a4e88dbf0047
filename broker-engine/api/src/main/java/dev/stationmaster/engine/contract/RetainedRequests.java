package dev.stationmaster.engine.contract;

import java.util.List;

/// The JSON requests by which the gateway lists, reads and clears MQTT's retained messages. Any node responds for the
/// whole cluster, and checks no rights. A response to a failed request has the field `error`.
public final class RetainedRequests {
    /// Takes a [Cursor] and returns [Changes].
    public static final String CHANGES = "$SM.API.MQTT.RETAINED.CHANGES";

    /// Takes a [Read] and returns [Payloads].
    public static final String READ = "$SM.API.MQTT.RETAINED.READ";

    /// Takes [Revisions], and returns an empty object once none of them is retained any more.
    public static final String CLEAR = "$SM.API.MQTT.RETAINED.CLEAR";

    /// A position in the log of changes; 0 is before the first.
    public record Cursor(long afterRevision) {}

    /// The newest change of some topics. Clearing is listed for ten minutes, and expiry is not listed.
    ///
    /// @param through the cursor of the next page
    /// @param last the newest revision
    public record Changes(List<Change> changes, long through, long last) {}

    /// A retained message without its payload.
    ///
    /// @param station into which it was published
    /// @param expiresMillis 0 for never
    /// @param payloadBytes 0 if the topic was cleared
    public record Change(
            String topic, long revision, String station, long storedMillis, long expiresMillis, int payloadBytes) {}

    /// One retained message of a topic. A request does not touch a later one.
    public record Revision(String topic, long revision) {}

    public record Revisions(List<Revision> messages) {}

    public record Read(List<String> topics, int payloadBytesMax) {}

    /// The current retained messages of those topics that have one.
    public record Payloads(List<Head> messages) {}

    /// A retained message with the beginning of its payload.
    public record Head(Change message, byte[] payload) {}

    private RetainedRequests() {}
}
