package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.ingest.BinaryMessageIds;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.engine.stream.StreamState;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// The headers in which a [Publication] is stored.
public final class MessageHeaders {
    /// The limit for all headers of a message as they are stored.
    public static final int BYTES_MAX = StreamState.HEADER_BYTES_MAX;

    /// Holds the topic in a queue's copy of a message. AMQP consumers get it as the routing key.
    public static final String COPIED_TOPIC = "mqtt-topic";

    static final String PRODUCER = "$memphis_producedBy";
    static final String CONNECTION = "$memphis_connectionId";
    static final String KEY = "sm-key";
    /// Marks a topic key that the subject does not hold.
    static final String TOPIC = "sm-topic";

    static final String EXPIRES = "sm-expires";
    static final String MESSAGE_ID = "msg-id";
    static final String PROPERTIES_PREFIX = "sm-";

    private static final List<String> RESERVED = List.of("nats-", "$memphis", "sm-");

    private MessageHeaders() {}

    /// Whether a client's property can be a header and come back unchanged.
    public static boolean isAllowed(String name, String value) {
        return !name.isEmpty()
                && !isReserved(name)
                && name.chars().allMatch(c -> c > ' ' && c < 0x7f && c != ':')
                && value.chars().allMatch(c -> c >= ' ' && c != 0x7f)
                && !value.startsWith(" ")
                && !value.endsWith(" ");
    }

    static boolean isReserved(String name) {
        for (String prefix : RESERVED) {
            if (name.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return true;
            }
        }
        return false;
    }

    /// @param marksTopic whether the topic key is missing from the subject
    /// @param idScope the topic within which its header `msg-id` deduplicates; `""` for all
    /// @throws IllegalArgumentException if its timing cannot be honored
    static byte[] encode(
            Publication publication, ClientIdentity from, String producer, boolean marksTopic, String idScope) {
        List<Header> timing = TimingProperties.headersOf(publication, System.currentTimeMillis());
        List<Header> headers = new ArrayList<>(publication.headers().size() + 4);
        headers.add(new Header(PRODUCER, producer));
        headers.add(new Header(CONNECTION, from.connectionId()));
        publication.key().ifPresent(key -> headers.add(new Header(KEY, TopicKeys.toHeader(key))));
        if (marksTopic) {
            headers.add(new Header(TOPIC, "true"));
        }
        boolean hasId = !publication.messageId().isEmpty();
        if (hasId) {
            headers.add(new Header(MESSAGE_ID, TopicKeys.toHeader(publication.messageId())));
        }
        if (!hasId && !idScope.isEmpty()) {
            ownId(publication).ifPresent(id -> headers.add(BinaryMessageIds.scopedCopy(idScope, id)));
        }
        headers.addAll(timing);
        publication.queue().addTo(headers);
        if (publication.expiresAtMillis() != 0 && !TimingProperties.schedules(timing)) {
            headers.add(new Header(EXPIRES, Long.toString(publication.expiresAtMillis())));
        }
        if (publication.properties().length > 0) {
            String encoded = Base64.getEncoder().encodeToString(publication.properties());
            headers.add(new Header(PROPERTIES_PREFIX + from.lang(), encoded));
        }
        for (Header header : publication.headers()) {
            if (isAllowed(header.name(), header.value())
                    && !(hasId && header.name().equalsIgnoreCase(MESSAGE_ID))) {
                headers.add(header);
            }
        }
        return HeaderBlock.of(headers);
    }

    private static Optional<String> ownId(Publication publication) {
        for (Header header : publication.headers()) {
            if (header.name().equalsIgnoreCase(MESSAGE_ID)
                    && !header.value().isEmpty()
                    && isAllowed(header.name(), header.value())) {
                return Optional.of(header.value());
            }
        }
        return Optional.empty();
    }
}
