package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ResentHeaders;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.broker.PubAck;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.MessageTiming;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.sdk.PartitionChoice;
import dev.stationmaster.gateway.sdk.RejectionReport;
import dev.stationmaster.gateway.sdk.Retry;
import dev.stationmaster.gateway.sdk.TopicPlacement;
import dev.stationmaster.gateway.station.StationAdmin;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Publishes a message that a user entered in the console or the dashboard to a station or a NATS stream. Thread-safe.
final class MessageSender {

    private static final Duration FAILOVER_TIME = Duration.ofSeconds(8);
    private static final Duration ACK_TIMEOUT = Duration.ofSeconds(15);
    private static final TimingHeaders TIMING =
            new TimingHeaders(ZoneOffset.UTC, field -> "'timing." + field.replace("time-zone", "timeZone") + "'");

    private final BrokerLink link;
    private final StationAdmin stations;
    private final MessageSchemas schemas;
    private final AtomicInteger turn = new AtomicInteger();

    MessageSender(BrokerLink link, StationAdmin stations, MessageSchemas schemas) {
        this.link = link;
        this.stations = stations;
        this.schemas = schemas;
    }

    ProduceRequest.Produced send(String name, ProduceRequest request, Rights rights, SendOptions options) {
        StationsReply.Station station = stations.get(name);
        int partition = partition(station, request);
        Outgoing message = StationsReply.isStream(station.name())
                ? toStream(station, request, rights)
                : toStation(station, partition, request, rights, options);
        PubAck ack = Retry.whileNothingHappened(FAILOVER_TIME, () -> publish(message));
        return new ProduceRequest.Produced(partition, ack.sequence(), ack.duplicate());
    }

    private Outgoing toStation(
            StationsReply.Station station, int partition, ProduceRequest request, Rights rights, SendOptions options) {
        if (!orEmpty(request.subject()).isEmpty()) {
            throw Refusal.invalid("'subject' applies only to NATS streams, and " + station.name() + " is a station");
        }
        List<Map.Entry<String, String>> headers = headers(request, "msg-id", rights.user());
        headers.add(Map.entry("$memphis_producedBy", options.producer()));
        headers.add(Map.entry("$memphis_connectionId", link.connectionId()));
        TopicPlacement topic = TopicPlacement.of(
                Name.ofStation(station.name()).subject(partition),
                headers,
                orEmpty(request.key()),
                station.retentionType());
        Outgoing message = new Outgoing(topic.subject(), topic.headers(), payload(request));
        if (options.validatesSchema()) {
            new RejectionReport(Name.ofStation(station.name()), partition, message, station.dlsSchemaverse())
                    .sendIfRejected(link, () -> schemas.check(station, message.payload()));
        }
        return message;
    }

    private Outgoing toStream(StationsReply.Station stream, ProduceRequest request, Rights rights) {
        String name = stream.name().substring(StationsReply.STREAM.length());
        if (!orEmpty(request.key()).isEmpty()) {
            throw Refusal.invalid("'key' applies only to stations, and " + name + " is a NATS stream; use 'subject'");
        }
        if (timing(request).schedules()) {
            throw Refusal.invalid("A schedule in 'timing' applies only to stations, and " + name
                    + " is a NATS stream; use the headers Nats-Schedule and Nats-Schedule-Target");
        }
        String subject =
                new StreamSubjects(name, stations.subjects(stream)).resolve(orEmpty(request.subject()), rights);
        return new Outgoing(subject, headers(request, "Nats-Msg-Id", rights.user()), payload(request));
    }

    private int partition(StationsReply.Station station, ProduceRequest request) {
        List<Integer> partitions = station.partitionList().stream()
                .map(StationsReply.Partition::partition)
                .sorted()
                .toList();
        int requested = Objects.requireNonNullElse(request.partition(), 0);
        String key = orEmpty(request.key());
        if (requested == 0) {
            // Duplicates are detected per partition, so equal IDs must go to the same one.
            String hashed = key.isEmpty() ? orEmpty(request.messageId()) : key;
            PartitionChoice choice =
                    hashed.isEmpty() ? new PartitionChoice.RoundRobin() : new PartitionChoice.Key(hashed);
            return choice.of(partitions, turn);
        }
        if (!key.isEmpty()) {
            throw Refusal.invalid("'key' and 'partition' cannot be combined");
        }
        if (!partitions.contains(requested)) {
            throw Refusal.invalid("Partition " + requested + " does not exist; valid partitions are " + partitions);
        }
        return requested;
    }

    private PubAck publish(Outgoing message) {
        try {
            return link.publish(message, ACK_TIMEOUT).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private static List<Map.Entry<String, String>> headers(ProduceRequest request, String idHeader, String user) {
        List<Map.Entry<String, String>> headers = givenHeaders(request.headers(), request.messageId(), idHeader);
        if (timing(request).schedules()
                || headers.stream().anyMatch(header -> header.getKey().equals(TimingHeaders.SCHEDULE))) {
            headers.add(Map.entry(TimingHeaders.AUTHOR, user));
        }
        return withTiming(headers, request.timing());
    }

    static List<Map.Entry<String, String>> givenHeaders(
            @Nullable Map<String, String> given, @Nullable String messageId, String idHeader) {
        String id = orEmpty(messageId);
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        Objects.requireNonNullElse(given, Map.<String, String>of()).forEach((name, value) -> {
            Outgoing.checkHeaderName(name);
            if (value == null) {
                throw Refusal.invalid("Header " + name + " has no value (expected: a single line of text)");
            }
            if (!id.isEmpty() && name.equalsIgnoreCase(idHeader)) {
                throw Refusal.invalid("A message ID and the header " + name + " cannot be combined");
            }
            headers.add(Map.entry(name, value));
        });
        if (!id.isEmpty()) {
            headers.add(Map.entry(idHeader, id));
        }
        headers.removeIf(header -> header.getKey().equalsIgnoreCase(TimingHeaders.AUTHOR));
        return headers;
    }

    static List<Map.Entry<String, String>> withTiming(
            List<Map.Entry<String, String>> headers, @Nullable MessageTiming timing) {
        try {
            return TIMING.append(
                    ResentHeaders.reconcile(headers),
                    Objects.requireNonNullElse(timing, MessageTiming.NONE),
                    Instant.now());
        } catch (InvalidInputException e) {
            throw Refusal.invalid(String.valueOf(e.getMessage()));
        }
    }

    private static MessageTiming timing(ProduceRequest request) {
        return Objects.requireNonNullElse(request.timing(), MessageTiming.NONE);
    }

    private static byte[] payload(ProduceRequest request) {
        return payload(request.text(), request.payload());
    }

    static byte[] payload(@Nullable String text, @Nullable String base64) {
        if (text != null) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        try {
            return Base64.getDecoder().decode(orEmpty(base64));
        } catch (IllegalArgumentException _) {
            throw Refusal.invalid("'payload' is not valid base64; use 'text' for a plain-text payload");
        }
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
