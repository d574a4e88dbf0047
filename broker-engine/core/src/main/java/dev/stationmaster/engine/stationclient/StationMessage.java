package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.ingest.BinaryMessageIds;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.schedule.MessageTtl;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// A stored message, whichever protocol published it. Its headers may come from any NATS client, so they are not to be
/// trusted. Immutable; nobody may change the arrays.
///
/// @param partition from 1; 0 for a resent dead letter, which also has no sequence and no time
/// @param timeNanos when it was stored, since 1970
public record StationMessage(
        String station,
        int partition,
        long sequence,
        long timeNanos,
        String subject,
        byte[] headerBlock,
        byte[] payload) {
    private static final String FINAL = ".final";
    private static final String BEFORE_KEY = FINAL + ".";

    static String baseSubject(StreamRef partition) {
        return partition.name() + FINAL;
    }

    /// The key that picked the partition, if the publisher's protocol stores it.
    public Optional<String> key() {
        return header(MessageHeaders.KEY).map(TopicKeys::unescape).or(this::subjectKey);
    }

    public TopicAddress address() {
        Optional<String> key = subjectKey();
        boolean isInHeader =
                key.isEmpty() && (partition == 0 || header(MessageHeaders.TOPIC).isPresent());
        return new TopicAddress(station, isInHeader ? key() : key);
    }

    private Optional<String> subjectKey() {
        int dot = subject.indexOf('.');
        return subject.startsWith(BEFORE_KEY, dot)
                ? Optional.of(TopicKeys.fromTokens(subject.substring(dot + BEFORE_KEY.length())))
                : Optional.empty();
    }

    /// The publisher's own headers, in order.
    public List<Header> headers() {
        List<Header> headers = HeaderBlock.headers(headerBlock);
        headers.removeIf(header -> MessageHeaders.isReserved(header.name()));
        BinaryMessageIds.replaceByCopies(headers);
        return headers;
    }

    /// [Publication#properties] if a client of this protocol published the message.
    public Optional<byte[]> properties(String protocol) {
        try {
            return header(MessageHeaders.PROPERTIES_PREFIX + protocol).map(Base64.getDecoder()::decode);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// `""` if unknown.
    public String producer() {
        return header(MessageHeaders.PRODUCER).orElse("");
    }

    /// The publisher's connection; `""` if unknown.
    public String connectionId() {
        return header(MessageHeaders.CONNECTION).orElse("");
    }

    /// By the publisher's expiry, or else the message's TTL; 0 for never.
    public long expiresAtMillis() {
        long exact = exactExpiryMillis();
        if (exact != 0 || timeNanos == 0) {
            return exact;
        }
        long seconds = header(MessageTtl.HEADER).map(MessageTtl::seconds).orElse(MessageTtl.INVALID);
        return seconds <= 0
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(timeNanos)
                        + TimeUnit.SECONDS.toMillis(Math.min(seconds, Integer.MAX_VALUE));
    }

    private long exactExpiryMillis() {
        try {
            return header(MessageHeaders.EXPIRES).map(Long::parseLong).orElse(0L);
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    /// The stream removes the message by its TTL, which is rounded up to a second.
    boolean isExpired() {
        long expiresAt = exactExpiryMillis();
        return expiresAt != 0 && expiresAt <= System.currentTimeMillis();
    }

    /// Headers plus payload.
    public int size() {
        return headerBlock.length + payload.length;
    }

    private Optional<String> header(String name) {
        return Optional.ofNullable(HeaderBlock.value(headerBlock, name));
    }
}
