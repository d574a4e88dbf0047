package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.schedule.MessageTtl;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import java.util.ArrayList;
import java.util.List;

/// Turns the timing that a client of MQTT, AMQP or gRPC asks for into the headers that a NATS client would set.
public final class TimingProperties {
    private static final List<String> NAMES =
            List.of(ScheduleHeaders.PATTERN, ScheduleHeaders.TIME_ZONE, ScheduleHeaders.TTL, MessageTtl.HEADER);

    private TimingProperties() {}

    /// Whether the property is meant for the broker. It must not reach consumers: one that forwards a message with all
    /// of its properties would schedule it again.
    public static boolean isTiming(String name) {
        return name.regionMatches(true, 0, ScheduleHeaders.PATTERN, 0, ScheduleHeaders.PATTERN.length())
                || name.equalsIgnoreCase(MessageTtl.HEADER);
    }

    public static boolean isAnyIn(List<Header> properties) {
        for (Header property : properties) {
            if (isTiming(property.name())) {
                return true;
            }
        }
        return false;
    }

    /// The publication's timing properties, and its expiry as a TTL, so that it ends for consumers of every protocol.
    ///
    /// @throws IllegalArgumentException if they cannot be honored; the stream validates their values
    static List<Header> headersOf(Publication publication, long nowMillis) {
        if (publication.expiresAtMillis() == 0 && !isAnyIn(publication.headers())) {
            return List.of();
        }
        List<Header> headers = new ArrayList<>(2);
        for (Header property : publication.headers()) {
            if (isTiming(property.name()) && !marksOccurrence(property.name())) {
                headers.add(new Header(canonical(property.name()), property.value()));
            }
        }
        if (publication.expiresAtMillis() != 0) {
            String name = schedules(headers) ? ScheduleHeaders.TTL : MessageTtl.HEADER;
            if (has(headers, name)) {
                throw new IllegalArgumentException("the message has both an expiry and " + name + "; remove one");
            }
            long seconds = Math.max(1, Math.ceilDiv(publication.expiresAtMillis() - nowMillis, 1000));
            headers.add(new Header(name, Long.toString(seconds)));
        }
        return headers;
    }

    static boolean schedules(List<Header> headers) {
        return has(headers, ScheduleHeaders.PATTERN);
    }

    private static boolean has(List<Header> headers, String name) {
        return headers.stream()
                .anyMatch(
                        header -> header.name().equals(name) && !header.value().isBlank());
    }

    /// A bridge may forward these from a NATS consumer.
    private static boolean marksOccurrence(String name) {
        return name.equalsIgnoreCase(ScheduleHeaders.SCHEDULER) || name.equalsIgnoreCase(ScheduleHeaders.NEXT);
    }

    private static String canonical(String name) {
        return NAMES.stream()
                .filter(name::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown timing header '"
                        + name.substring(0, Math.min(name.length(), 100)) + "'; expected one of "
                        + String.join(", ", NAMES)));
    }
}
