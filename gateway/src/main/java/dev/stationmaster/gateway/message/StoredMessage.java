package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.input.Instants;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderText;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.engine.message.TopicKeys;
import dev.stationmaster.gateway.sdk.TopicPlacement;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/// A message read from a partition, without any consumer.
public record StoredMessage(int partition, BrowsePage.Message stored) {
    private static final String OWN = "$memphis";

    /// @param message of a response to `STREAM.MSG.GET`
    static StoredMessage of(int partition, JsonNode message) {
        byte[] headers = Base64.getDecoder().decode(message.path("hdrs").asString(""));
        byte[] payload = Base64.getDecoder().decode(message.path("data").asString(""));
        return new StoredMessage(
                partition,
                new BrowsePage.Message(
                        message.path("seq").asLong(),
                        Instants.toEpochNanosSaturated(
                                Instant.parse(message.path("time").asString())),
                        message.path("subject").asString(),
                        HeaderBlock.exactHeaders(headers).stream()
                                .map(header -> new BrowsePage.Header(
                                        HeaderText.printable(header.name()),
                                        HeaderText.printable(header.value()),
                                        HeaderText.base64IfBinary(header.name()),
                                        HeaderText.base64IfBinary(header.value())))
                                .toList(),
                        headers.length,
                        payload,
                        payload.length));
    }

    public long sequence() {
        return stored.sequence();
    }

    public long storedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(stored.storedNanos());
    }

    /// The payload, or its beginning where it [#isWhole] not.
    public byte[] payload() {
        return stored.payload();
    }

    public boolean isWhole() {
        return stored.payload().length == stored.payloadBytes();
    }

    /// Name of the producer, `""` when the message does not say.
    public String producer() {
        return header("$memphis_producedBy").toLowerCase(Locale.ROOT);
    }

    /// Empty unless an AMQP client published it.
    public Optional<AmqpProperties> amqp() {
        return AmqpProperties.decode(header(AmqpProperties.HEADER));
    }

    /// Its whole MQTT topic; `""` unless it has a topic key.
    public String topicIn(String station) {
        if (StationsReply.isStream(station)) {
            return "";
        }
        return MessageTopics.ofSubject(station, stored.subject())
                .orElseGet(() -> header(TopicPlacement.TOPIC).isEmpty()
                        ? ""
                        : MessageTopics.ofKey(station, TopicKeys.unescape(header(TopicPlacement.KEY))));
    }

    public String connectionId() {
        return header("$memphis_connectionId");
    }

    private String header(String name) {
        return stored.headers().stream()
                .filter(header -> header.name().equals(name))
                .findFirst()
                .map(BrowsePage.Header::value)
                .orElse("");
    }

    /// Headers that are not the product's own, in the order stored, repetitions included.
    public List<BrowsePage.Header> shownHeaders() {
        return stored.headers().stream()
                .filter(header -> !header.name().startsWith(OWN))
                .toList();
    }

    /// The first value of each, as the forms of Memphis have it.
    public Map<String, String> userHeaders() {
        Map<String, String> map = new LinkedHashMap<>();
        shownHeaders().forEach(header -> map.putIfAbsent(header.name(), header.value()));
        return map;
    }

    /// Bytes of headers and whole payload.
    public long size() {
        return (long) stored.headerBytes() + stored.payloadBytes();
    }
}
