package dev.stationmaster.engine.grpc;

import com.google.protobuf.UnsafeByteOperations;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.stationclient.MessageHeaders;
import dev.stationmaster.engine.stationclient.Publication;
import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.TimingProperties;
import dev.stationmaster.engine.stationclient.TopicAddress;
import dev.stationmaster.grpc.v1.Delivery;
import dev.stationmaster.grpc.v1.Header;
import dev.stationmaster.grpc.v1.Message;
import dev.stationmaster.grpc.v1.PublishResponse;
import dev.stationmaster.grpc.v1.PublishResult.Refused;
import dev.stationmaster.grpc.v1.PublishResult.Stored;
import dev.stationmaster.grpc.v1.PublishResult.Unknown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts between the API's messages and those of the station client.
final class GrpcMessages {
    /// The ID is stored as the SDKs store it, without escaping, so that it deduplicates across protocols.
    private static final String ID_HEADER = "msg-id";

    private static final String VALUE_RULE = "must not have control characters or a space at either end";
    private static final byte[] NO_PROPERTIES = new byte[0];

    private GrpcMessages() {}

    /// Why the message could not be stored unchanged; `""` if it can.
    static String problem(Message message, boolean hasTopic) {
        if (hasTopic && !message.getKey().isEmpty()) {
            return "a message to a topic cannot have a key; the topic picks the partition";
        }
        if (!message.getId().isEmpty() && !MessageHeaders.isAllowed(ID_HEADER, message.getId())) {
            return "the ID " + VALUE_RULE;
        }
        for (int i = 0; i < message.getHeadersCount(); i++) {
            Header header = message.getHeaders(i);
            String name = header.getName();
            if (TimingProperties.isTiming(name)) {
                continue;
            }
            if (!MessageHeaders.isAllowed(name, "")) {
                return "header name " + Statuses.quote(name) + " must be printable ASCII without spaces and colons,"
                        + " and must not begin with Nats-, $memphis or sm-";
            }
            if (!MessageHeaders.isAllowed(name, header.getValue())) {
                return "the value of header " + Statuses.quote(name) + " " + VALUE_RULE;
            }
            if (name.equalsIgnoreCase(ID_HEADER) && !message.getId().isEmpty()) {
                return "the message has both an ID and the header " + ID_HEADER;
            }
        }
        return "";
    }

    static Publication toPublication(TopicAddress address, boolean hasTopic, Message message) {
        List<HeaderBlock.Header> headers = new ArrayList<>();
        if (!message.getId().isEmpty()) {
            headers.add(new HeaderBlock.Header(ID_HEADER, message.getId()));
        }
        for (int i = 0; i < message.getHeadersCount(); i++) {
            Header header = message.getHeaders(i);
            headers.add(new HeaderBlock.Header(header.getName(), header.getValue()));
        }
        Optional<String> key = message.getKey().isEmpty() ? Optional.empty() : Optional.of(message.getKey());
        return new Publication(
                address.station(),
                hasTopic ? address.key() : key,
                hasTopic,
                headers,
                NO_PROPERTIES,
                message.getPayload().toByteArray(),
                "",
                0,
                false);
    }

    static PublishResponse toResponse(PublishResult[] results) {
        PublishResponse.Builder response = PublishResponse.newBuilder();
        for (PublishResult result : results) {
            var converted = dev.stationmaster.grpc.v1.PublishResult.newBuilder();
            response.addResults(
                    switch (result) {
                        case PublishResult.Stored(int partition, long sequence, boolean isDuplicate) ->
                            converted.setStored(Stored.newBuilder()
                                    .setPartition(partition)
                                    .setSequence(sequence)
                                    .setDuplicate(isDuplicate));
                        case PublishResult.Refused refused ->
                            converted.setRefused(Refused.newBuilder()
                                    .setCode(codeOf(refused.kind()))
                                    .setReason(refused.reason()));
                        case PublishResult.Unknown(String reason) ->
                            converted.setUnknown(Unknown.newBuilder().setReason(reason));
                    });
        }
        return response.build();
    }

    private static Refused.Code codeOf(StationException.Kind kind) {
        return switch (kind) {
            case INVALID, CONFLICT -> Refused.Code.CODE_INVALID;
            case TOO_LARGE -> Refused.Code.CODE_TOO_LARGE;
            case SCHEMA -> Refused.Code.CODE_SCHEMA_VIOLATION;
            case NOT_ALLOWED -> Refused.Code.CODE_PERMISSION_DENIED;
            case NOT_FOUND -> Refused.Code.CODE_NOT_FOUND;
            case LIMIT -> Refused.Code.CODE_RESOURCE_EXHAUSTED;
            case UNAVAILABLE -> Refused.Code.CODE_UNAVAILABLE;
        };
    }

    static Delivery toDelivery(long id, int attempt, StationMessage stored) {
        Message.Builder message = Message.newBuilder().setPayload(UnsafeByteOperations.unsafeWrap(stored.payload()));
        stored.key().ifPresent(message::setKey);
        for (HeaderBlock.Header header : stored.headers()) {
            if (header.name().equals(ID_HEADER) && message.getId().isEmpty()) {
                message.setId(header.value());
            } else {
                message.addHeaders(Header.newBuilder().setName(header.name()).setValue(header.value()));
            }
        }
        TopicAddress address = stored.address();
        return Delivery.newBuilder()
                .setId(id)
                .setMessage(message)
                .setPartition(stored.partition())
                .setSequence(stored.sequence())
                .setStoredAtUnixNanos(stored.timeNanos())
                .setAttempt(attempt)
                .setProducer(stored.producer())
                .setTopic(address.key().isPresent() ? address.topic() : "")
                .build();
    }
}
