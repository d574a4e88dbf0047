package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.contract.AmqpProperties;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/stations/{name}/messages`: a page of stored messages; reading moves no cursor.
///
/// @param next pass it as `from` for the next page in the same direction; null at the end
/// @param searched where only some messages were asked for; such a page may be empty although there are more
/// @param ends the sequence that each partition had reached when the page was begun
/// @param missing the partitions that were skipped because they could not be read
public record MessagesView(
        List<Message> messages,
        @Nullable String next,
        @Nullable Searched searched,
        Map<Integer, Long> ends,
        List<Integer> missing) {

    /// A page with all its partitions.
    public MessagesView(
            List<Message> messages, @Nullable String next, @Nullable Searched searched, Map<Integer, Long> ends) {
        this(messages, next, searched, ends, List.of());
    }

    /// Messages that nobody filtered.
    public MessagesView(List<Message> messages, @Nullable String next) {
        this(messages, next, null);
    }

    public MessagesView(List<Message> messages, @Nullable String next, @Nullable Searched searched) {
        this(messages, next, searched, Map.of());
    }

    /// This view, which also lacks the given partitions.
    public MessagesView alsoMissing(List<Integer> partitions) {
        return new MessagesView(
                messages,
                next,
                searched,
                ends,
                Stream.concat(missing.stream(), partitions.stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /// The headers of a message for display: the decoded AMQP properties in place of their stored form.
    public static List<AmqpProperties.Row> headerRows(List<Header> headers, @Nullable AmqpProperties amqp) {
        return Stream.concat(
                        amqp == null ? Stream.empty() : amqp.rows().stream(),
                        headers.stream()
                                .filter(header -> amqp == null || !amqp.covers(header.name()))
                                .map(header -> new AmqpProperties.Row(header.name(), header.value(), "")))
                .toList();
    }

    /// Pass it as `from` for the messages that were stored later.
    public String later() {
        return "up:"
                + new TreeMap<>(ends)
                        .entrySet().stream()
                                .map(end -> end.getKey() + "=" + (end.getValue() + 1))
                                .collect(Collectors.joining(","));
    }

    /// How far a search got with this page.
    ///
    /// @param looked messages looked at since the page before
    /// @param reachedMillis stored time up to which all were looked at; null when nothing is left
    public record Searched(long looked, @Nullable Long reachedMillis) {}

    /// @param size bytes of headers and payload
    /// @param headers in the order stored, repetitions included, without those that begin with `$memphis`
    /// @param payload base64; the head only when `truncated`
    /// @param subject what it was published to, in a stream; `""` in a station
    /// @param fields by the version of Protobuf or Avro that it was written with; null where there was none
    /// @param amqp null unless an AMQP client published it
    /// @param topic its whole MQTT topic; `""` unless it has a topic key
    public record Message(
            int partition,
            long sequence,
            long storedMillis,
            String producer,
            long size,
            List<Header> headers,
            String payload,
            boolean truncated,
            List<Delivery> delivery,
            String subject,
            @Nullable PayloadFields fields,
            @Nullable AmqpProperties amqp,
            String topic) {
        public Message {
            // Absent in the JSON of earlier releases.
            topic = Objects.requireNonNullElse(topic, "");
        }

        /// Without `topic`.
        public Message(
                int partition,
                long sequence,
                long storedMillis,
                String producer,
                long size,
                List<Header> headers,
                String payload,
                boolean truncated,
                List<Delivery> delivery,
                String subject,
                @Nullable PayloadFields fields,
                @Nullable AmqpProperties amqp) {
            this(
                    partition,
                    sequence,
                    storedMillis,
                    producer,
                    size,
                    headers,
                    payload,
                    truncated,
                    delivery,
                    subject,
                    fields,
                    amqp,
                    "");
        }

        /// A message of a station.
        public Message(
                int partition,
                long sequence,
                long storedMillis,
                String producer,
                long size,
                List<Header> headers,
                String payload,
                boolean truncated,
                List<Delivery> delivery) {
            this(partition, sequence, storedMillis, producer, size, headers, payload, truncated, delivery, "", null);
        }

        /// Its fields as JSON where a schema reads it, else its payload.
        public byte[] readable() {
            return PayloadFields.readable(payload, fields);
        }

        /// Without `amqp`.
        public Message(
                int partition,
                long sequence,
                long storedMillis,
                String producer,
                long size,
                List<Header> headers,
                String payload,
                boolean truncated,
                List<Delivery> delivery,
                String subject,
                @Nullable PayloadFields fields) {
            this(
                    partition,
                    sequence,
                    storedMillis,
                    producer,
                    size,
                    headers,
                    payload,
                    truncated,
                    delivery,
                    subject,
                    fields,
                    null,
                    "");
        }

        public static Builder builder() {
            return new Builder();
        }

        public Builder toBuilder() {
            return builder()
                    .partition(partition)
                    .sequence(sequence)
                    .storedMillis(storedMillis)
                    .producer(producer)
                    .size(size)
                    .headers(headers)
                    .payload(payload)
                    .truncated(truncated)
                    .delivery(delivery)
                    .subject(subject)
                    .fields(fields)
                    .amqp(amqp)
                    .topic(topic);
        }

        /// Builds a value of [Message].
        public static final class Builder {
            private int partition;
            private long sequence;
            private long storedMillis;
            private String producer = "";
            private long size;
            private List<Header> headers = List.of();
            private String payload = "";
            private boolean truncated;
            private List<Delivery> delivery = List.of();
            private String subject = "";
            private @Nullable PayloadFields fields;
            private @Nullable AmqpProperties amqp;
            private String topic = "";

            private Builder() {}

            public Builder partition(int value) {
                partition = value;
                return this;
            }

            public Builder sequence(long value) {
                sequence = value;
                return this;
            }

            public Builder storedMillis(long value) {
                storedMillis = value;
                return this;
            }

            public Builder producer(String value) {
                producer = value;
                return this;
            }

            public Builder size(long value) {
                size = value;
                return this;
            }

            public Builder headers(List<Header> value) {
                headers = value;
                return this;
            }

            public Builder payload(String value) {
                payload = value;
                return this;
            }

            public Builder truncated(boolean value) {
                truncated = value;
                return this;
            }

            public Builder delivery(List<Delivery> value) {
                delivery = value;
                return this;
            }

            public Builder subject(String value) {
                subject = value;
                return this;
            }

            public Builder fields(@Nullable PayloadFields value) {
                fields = value;
                return this;
            }

            public Builder amqp(@Nullable AmqpProperties value) {
                amqp = value;
                return this;
            }

            public Builder topic(String value) {
                topic = value;
                return this;
            }

            public Message build() {
                return new Message(
                        partition,
                        sequence,
                        storedMillis,
                        producer,
                        size,
                        headers,
                        payload,
                        truncated,
                        delivery,
                        subject,
                        fields,
                        amqp,
                        topic);
            }
        }
    }

    /// In `name` and `value`, U+FFFD stands for bytes that are not valid UTF-8.
    ///
    /// @param nameBase64 the exact bytes of such a name; null for any other
    /// @param valueBase64 the exact bytes of such a value; null for any other
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Header(
            String name,
            String value,
            @Nullable String nameBase64,
            @Nullable String valueBase64) {
        public Header(String name, String value) {
            this(name, value, null, null);
        }
    }

    /// @param state `settled`, `inflight` (delivered, or among those delivered and not all settled), `waiting` (also
    ///     behind its key or a higher priority) or `dead`
    /// @param disposition what the group has on record: `waiting`, `inflight`, `acknowledged`, `dead-lettered`,
    ///     `resent`, `republished`, `dropped`, `dead-letter-expired`, `forwarded`, `discarded`, `saved`, `skipped`,
    ///     `removed`, `expired`, `before-start` or `not-recorded`; later releases may add others.
    ///     Null if its leader did not report one
    public record Delivery(
            String group, String state, @Nullable String disposition) {
        /// Without `disposition`.
        public Delivery(String group, String state) {
            this(group, state, null);
        }

        /// The disposition, or what `state` alone proves. A settled message need not have been acknowledged.
        public String dispositionOrState() {
            return switch (state) {
                case "dead" -> state;
                case "settled" -> Objects.requireNonNullElse(disposition, "not-recorded");
                default -> Objects.requireNonNullElse(disposition, state);
            };
        }
    }

    public MessagesView {
        messages = List.copyOf(messages);
        ends = Map.copyOf(ends);
        // Gateways of earlier releases do not send the field.
        missing = missing == null ? List.of() : List.copyOf(missing);
    }
}
