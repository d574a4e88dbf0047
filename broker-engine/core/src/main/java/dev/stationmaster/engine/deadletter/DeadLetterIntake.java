package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.jsapi.ApiRefusal;
import dev.stationmaster.engine.jsapi.Inquiries;
import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.NewDeadLetter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;

/// What SDKs tell about messages they gave up: `$memphis_nacked_dls` and `$memphis_schemaverse_dls`. Nobody waits for
/// an
/// answer.
///
/// Works on the client's own thread and never blocks it: what it tells of a message reaches the group's leader right
/// after its `+TERM`, and a client that tells much is read no faster than it is taken in.
public final class DeadLetterIntake {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterIntake.class);

    private final Directory directory;
    private final Access access;
    private final Inquiries inquiries;
    private final DeadLetterWriter office;
    private final RejectionCounter rejections;

    public DeadLetterIntake(
            Directory directory, Inquiries inquiries, DeadLetterWriter office, RejectionCounter rejections) {
        this.rejections = rejections;
        this.directory = directory;
        this.access = new Access(directory);
        this.inquiries = inquiries;
        this.office = office;
    }

    /// A consumer gave a message up, with a reason: told to the leader, which knows whether the message is still
    /// pending.
    private void nacked(Message message, ClientIdentity from) {
        RequestBody body = RequestBody.parse(message.payload());
        StationRef station = directory.station(PartitionNames.external(body.string("station_name")));
        StreamRef partition = station == null ? null : partition(station, body.number("partition", -1));
        if (partition == null) {
            LOG.info(
                    "Ignoring a dead-letter request for station '{}': partition {} not found",
                    body.string("station_name"),
                    body.number("partition", -1));
            return;
        }
        if (!access.mayRead(from, partition.name())) {
            return;
        }
        byte[] told = JsonNodeFactory.instance
                .objectNode()
                .put("consumer", PartitionNames.internal(body.string("cg_name")))
                .put("seq", body.number("seq", 0))
                .put("error", body.string("error"))
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        inquiries.tell(partition.group(), LeaderSubjects.GIVEN_UP + partition.name(), "", told);
    }

    /// Some SDKs say 0 or -1 for the only partition.
    private static @Nullable StreamRef partition(StationRef station, long number) {
        if (number >= 1 && number <= station.partitions().size()) {
            return station.partitions().get((int) number - 1);
        }
        return number <= 0 && station.partitions().size() == 1
                ? station.partitions().getFirst()
                : null;
    }

    /// An SDK or the gateway rejected a message. A report without `message` is only counted.
    private void schemaFailed(Message message, ClientIdentity from) {
        RequestBody body = RequestBody.parse(message.payload());
        StationRef station = directory.station(PartitionNames.external(body.string("station_name")));
        if (station == null || !access.mayPublish(from, station.name())) {
            return;
        }
        RequestBody producer = body.object("producer");
        String producerName = producer == null ? "unknown" : producer.string("name");
        rejections.countRejected(station.partitions().getFirst(), producerName, from);
        RequestBody content = body.object("message");
        if (content == null) {
            return;
        }
        StreamRef partition = partition(station, body.number("partition_number", 0));
        Map<String, List<String>> headers = new LinkedHashMap<>();
        content.texts("headers").forEach((name, value) -> headers.put(name, List.of(value)));
        NewDeadLetter row = new NewDeadLetter(
                station.name(),
                partition == null ? 1 : partition.partition(),
                0,
                0,
                DeadLetter.Kind.SCHEMA,
                "",
                body.string("validation_error"),
                0,
                producerName,
                headers,
                bytes(content.string("data")),
                Instant.now(),
                Instant.now());
        if (!office.takeSchemaFailure(row, partition != null, from.lang())) {
            LOG.warn(
                    "[station {}] Discarding the dead letter of a message rejected by the schema: the write queue is full; PostgreSQL is slow or down",
                    station.name());
        }
    }

    /// Hex as SDKs write it; what is no hex is kept as it came.
    private static byte[] bytes(String data) {
        try {
            return HexFormat.of().parseHex(data);
        } catch (IllegalArgumentException e) {
            return data.getBytes(StandardCharsets.UTF_8);
        }
    }

    /// Runs one intake; bad requests end in the log, because nobody waits for an answer.
    public void accept(Message message, ClientIdentity from) {
        try {
            switch (message.subject()) {
                case "$memphis_nacked_dls" -> nacked(message, from);
                case "$memphis_schemaverse_dls" -> schemaFailed(message, from);
                default -> LOG.debug("Ignoring a message on {}", message.subject());
            }
        } catch (ApiRefusal refusal) {
            LOG.info(
                    "Ignoring an invalid request on {}: {}",
                    message.subject(),
                    refusal.error().description());
        } catch (RuntimeException e) {
            // What one client tells must not end the thread that reads others too.
            LOG.error("Failed to handle a request on {}", message.subject(), e);
        }
    }
}
