package dev.stationmaster.engine.amqp;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// A declared exchange. All survive a restart; `isDurable` is kept to compare declarations.
record Exchange(String name, Type type, boolean isDurable, boolean isAutoDelete, boolean isInternal) {
    /// Carries the topics of MQTT.
    static final String TOPICS = "amq.topic";

    /// Those that always exist, apart from the default exchange.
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
                    .orElseThrow(() -> AmqpException.unsupported("exchange type '" + name + "'"));
        }

        String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static Exchange predeclared(String name, Type type) {
        return new Exchange(name, type, true, false, false);
    }
}
