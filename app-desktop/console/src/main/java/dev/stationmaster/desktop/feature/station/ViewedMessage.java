package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.filter.Candidate;
import dev.stationmaster.gateway.contract.MessagesView.Header;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// A message of the list, as a filter looks at it here: so it can be told why it matches.
record ViewedMessage(Message message) implements Candidate {
    @Override
    public long sequence() {
        return message.sequence();
    }

    @Override
    public String subject() {
        return message.subject();
    }

    @Override
    public Optional<String> topic() {
        return Optional.of(message.topic()).filter(topic -> !topic.isEmpty());
    }

    @Override
    public long storedNanos() {
        return Duration.ofMillis(message.storedMillis()).toNanos();
    }

    @Override
    public long size() {
        return message.size();
    }

    @Override
    public void forEachHeader(BiConsumer<String, String> action) {
        message.headers().forEach(header -> action.accept(header.name(), header.value()));
    }

    @Override
    public List<String> header(String name) {
        return name.equals(PRODUCER)
                ? List.of(message.producer())
                : message.headers().stream()
                        .filter(header -> header.name().equalsIgnoreCase(name))
                        .map(Header::value)
                        .toList();
    }

    @Override
    public Optional<String> disposition(String group) {
        return message.delivery().stream()
                .filter(delivery -> delivery.group().equals(group))
                .flatMap(delivery -> Stream.ofNullable(delivery.disposition()))
                .findFirst();
    }

    @Override
    public Optional<AmqpProperties> amqp() {
        return Optional.ofNullable(message.amqp());
    }

    @Override
    public byte[] payload() {
        return message.readable();
    }
}
