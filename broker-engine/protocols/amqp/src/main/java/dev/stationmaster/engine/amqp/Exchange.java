package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A declared exchange. All survive a restart; `isDurable` is kept to compare declarations.
///
/// @param alternate the qualified name of the exchange that gets the messages that match no binding
record Exchange(
        String name,
        Type type,
        boolean isDurable,
        boolean isAutoDelete,
        boolean isInternal,
        Optional<String> alternate) {
    static final String ALTERNATE = "alternate-exchange";

    /// Carries the topics of MQTT, in the default virtual host.
    static final String TOPICS = "amq.topic";

    /// Those that every virtual host has, apart from the default exchange, by local name.
    static final Map<String, Exchange> PREDECLARED = Map.of(
            "amq.direct",
            predeclared("amq.direct", Type.DIRECT),
            "amq.fanout",
            predeclared("amq.fanout", Type.FANOUT),
            "amq.headers",
            predeclared("amq.headers", Type.HEADERS),
            "amq.match",
            predeclared("amq.match", Type.HEADERS),
            TOPICS,
            predeclared(TOPICS, Type.TOPIC));

    enum Type {
        DIRECT,
        FANOUT,
        TOPIC,
        HEADERS;

        static Type of(String name) {
            return Stream.of(values())
                    .filter(type -> type.wireName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> AmqpException.precondition(
                            "unknown exchange type '" + name + "'; expected direct, fanout, topic or headers"));
        }

        String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Exchange(String name, Type type, boolean isDurable, boolean isAutoDelete, boolean isInternal) {
        this(name, type, isDurable, isAutoDelete, isInternal, Optional.empty());
    }

    /// @param name qualified
    static Optional<Exchange> predeclared(String name) {
        return Optional.ofNullable(PREDECLARED.get(VirtualHost.localName(name)))
                .map(exchange -> predeclared(name, exchange.type()));
    }

    /// Reads the arguments of a declaration. As in RabbitMQ, only [#ALTERNATE] has an effect.
    Exchange withArguments(FieldTable arguments) {
        Optional<String> named = arguments
                .get(ALTERNATE)
                .map(value -> value.text()
                        .filter(WireFormat::isShort)
                        .map(VirtualHost.of(name)::qualify)
                        .orElseThrow(() -> AmqpException.precondition("invalid arg '" + ALTERNATE + "' for exchange '"
                                + name + "': expected the name of an exchange, but received " + value)));
        return new Exchange(name, type, isDurable, isAutoDelete, isInternal, named);
    }

    private static Exchange predeclared(String name, Type type) {
        return new Exchange(name, type, true, false, false);
    }
}
