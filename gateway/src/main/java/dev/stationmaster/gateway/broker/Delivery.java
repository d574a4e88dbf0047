package dev.stationmaster.gateway.broker;

import java.util.List;
import java.util.Map;

/// A message handed out by a durable consumer.
///
/// @param ackSubject where to settle it; tells where the message stands as well:
///     `$JS.ACK.<stream>.<consumer>.<deliveries>.<sequence>.<consumer sequence>.<nanoseconds>.<pending>`,
///     with domain and account in front of the stream where there are any
/// @param headers as [NatsHeaders#read] returns them
public record Delivery(String subject, String ackSubject, List<Map.Entry<String, String>> headers, byte[] payload) {
    /// The only header of a status message that a subscription receives, such as `408 No Interest`.
    public static final String STATUS = "Status";

    private static final int SHORT_FORM = 9;

    public Delivery {
        headers = List.copyOf(headers);
    }

    /// Name of the stream that holds it.
    public String stream() {
        return word(2);
    }

    /// How often it has been delivered, this time included.
    public long deliveries() {
        return Long.parseLong(word(4));
    }

    public long sequence() {
        return Long.parseLong(word(5));
    }

    /// When it was stored, since 1970.
    public long storedNanos() {
        return Long.parseLong(word(7));
    }

    private String word(int index) {
        String[] words = ackSubject.split("\\.");
        return words[words.length == SHORT_FORM ? index : index + 2];
    }
}
