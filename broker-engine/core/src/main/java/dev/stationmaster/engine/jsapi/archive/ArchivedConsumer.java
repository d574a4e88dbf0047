package dev.stationmaster.engine.jsapi.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.consumer.ConsumerState;
import dev.stationmaster.engine.consumer.ImportedPosition;
import dev.stationmaster.engine.jsapi.ApiRefusal;
import dev.stationmaster.engine.jsapi.ConsumerConfigJson;
import dev.stationmaster.engine.jsapi.ConsumerDraft;
import dev.stationmaster.engine.jsapi.ConsumerRules;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.jsapi.RequestShape;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A consumer as nats-server archives it.
///
/// @param image the exact state, if this broker wrote the archive
record ArchivedConsumer(
        JsonNode config,
        ImportedPosition position,
        @Nullable JsonNode image) {
    /// Holds what nats-server's form cannot, such as the due times of delayed naks. nats-server ignores it.
    private static final String IMAGE_FIELD = "stationmaster_image";

    static ObjectNode toJson(byte[] image) {
        ConsumerState consumer;
        try {
            consumer = ConsumerState.read(new DataInputStream(new ByteArrayInputStream(image)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set("config", ConsumerConfigJson.write(consumer.config()).put("name", consumer.name()));
        ObjectNode state = json.putObject("state");
        state.putObject("delivered")
                .put("consumer_seq", consumer.deliveredConsumerSequence())
                .put("stream_seq", consumer.deliveredStreamSequence());
        state.putObject("ack_floor")
                .put("consumer_seq", consumer.ackFloorConsumerSequence())
                .put("stream_seq", consumer.ackFloorStreamSequence());
        ObjectNode pending = state.putObject("pending");
        ObjectNode redelivered = state.putObject("redelivered");
        consumer.forEachPending(sequence -> {
            // Neither the consumer sequence nor the time of a delivery is stored; these are lower bounds.
            pending.putObject(Long.toString(sequence))
                    .put("Sequence", consumer.ackFloorConsumerSequence() + pending.size())
                    .put("Timestamp", consumer.createdNanos());
            if (consumer.deliveries(sequence) > 1) {
                redelivered.put(Long.toString(sequence), consumer.deliveries(sequence) - 1);
            }
        });
        return json.put(IMAGE_FIELD, image);
    }

    static ArchivedConsumer fromJson(JsonNode json) throws IOException {
        JsonNode state = json.path("state");
        SortedMap<Long, Integer> deliveries = new TreeMap<>();
        try {
            for (String sequence : state.path("pending").propertyNames()) {
                deliveries.put(
                        Long.parseLong(sequence),
                        1 + state.path("redelivered").path(sequence).asInt(0));
            }
        } catch (NumberFormatException e) {
            throw new IOException("a consumer in the archive has an invalid pending sequence", e);
        }
        ImportedPosition position = new ImportedPosition(
                state.path("delivered").path("stream_seq").asLong(),
                state.path("delivered").path("consumer_seq").asLong(),
                state.path("ack_floor").path("consumer_seq").asLong(),
                deliveries);
        return new ArchivedConsumer(json.path("config"), position, json.get(IMAGE_FIELD));
    }

    /// Converts the consumers to their stored form. Those that serve a mirror or source are left out, because it
    /// creates its consumer again.
    static List<byte[]> images(
            List<ArchivedConsumer> consumers, StreamConfig stream, MessageSummary messages, long lastSequence)
            throws IOException {
        List<byte[]> images = new ArrayList<>();
        for (ArchivedConsumer consumer : consumers) {
            if (consumer.image != null) {
                images.add(consumer.image.binaryValue());
            } else if (!consumer.config.path("direct").asBoolean(false)
                    && !consumer.config.path("sourcing").asBoolean(false)) {
                images.add(consumer.convert(stream, consumer.position.within(lastSequence, messages::contains)));
            }
        }
        return images;
    }

    private byte[] convert(StreamConfig stream, ImportedPosition start) throws IOException {
        try {
            RequestBody body = RequestBody.parse(config.toString().getBytes(UTF_8));
            RequestShape.CONSUMER.check(body);
            ConsumerDraft draft = ConsumerConfigJson.read(body);
            if (draft.name.isEmpty()) {
                throw new IOException("a consumer in the archive has no name");
            }
            // A consumer has the replicas of its stream, which may be restored with another number.
            draft.replicas = 0;
            ConsumerRules.check(draft, stream);
            long nowNanos = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            ConsumerState.imported(draft.withDefaults(stream.consumerLimits()).build(), nowNanos, start)
                    .write(new DataOutputStream(bytes));
            return bytes.toByteArray();
        } catch (ApiRefusal refusal) {
            throw new IOException(
                    "consumer " + config.path("name").asString() + ": "
                            + refusal.error().description(),
                    refusal);
        }
    }
}
