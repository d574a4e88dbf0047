package dev.stationmaster.engine.mqtt;

import dev.stationmaster.metadata.Release;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/// The figures of this node under `$SYS/broker`, named as Mosquitto names them. Thread-safe.
final class BrokerStatistics {
    private static final String PREFIX = "$SYS/broker/";

    private final SessionIndex sessions;
    private final RetainedMessages retained;
    private final String version = "Stationmaster version " + Release.current().version();
    private final Traffic received = new Traffic();
    private final Traffic sent = new Traffic();
    private final AtomicInteger clients = new AtomicInteger();
    private final AtomicInteger clientsMax = new AtomicInteger();
    private final AtomicInteger subscriptions = new AtomicInteger();
    private final long startNanos;

    /// The counters of one direction.
    static final class Traffic {
        private final LongAdder packets = new LongAdder();
        private final LongAdder bytes = new LongAdder();
        private final LongAdder publishes = new LongAdder();
        private final LongAdder payloadBytes = new LongAdder();

        void onPacket(int size) {
            packets.increment();
            bytes.add(size);
        }

        void onPublish(int payloadSize) {
            publishes.increment();
            payloadBytes.add(payloadSize);
        }

        private void addTo(Map<String, Object> values, String direction) {
            values.put("messages/" + direction, packets);
            values.put("bytes/" + direction, bytes);
            values.put("publish/messages/" + direction, publishes);
            values.put("publish/bytes/" + direction, payloadBytes);
        }
    }

    /// @param startNanos of the node
    BrokerStatistics(SessionIndex sessions, RetainedMessages retained, long startNanos) {
        this.sessions = sessions;
        this.retained = retained;
        this.startNanos = startNanos;
    }

    Traffic received() {
        return received;
    }

    Traffic sent() {
        return sent;
    }

    void countClients(int change) {
        clientsMax.accumulateAndGet(clients.addAndGet(change), Math::max);
    }

    void countSubscriptions(int change) {
        subscriptions.addAndGet(change);
    }

    /// By topic.
    Map<String, String> values() {
        long disconnected = sessions.summaries().values().stream()
                .filter(summary -> summary.presence().state() == SessionRecord.State.DISCONNECTED)
                .count();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", version);
        values.put("uptime", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " seconds");
        values.put("clients/connected", clients);
        values.put("clients/disconnected", disconnected);
        values.put("clients/total", clients.get() + disconnected);
        values.put("clients/maximum", clientsMax);
        values.put("subscriptions/count", subscriptions);
        values.put("retained messages/count", retained.count());
        received.addTo(values, "received");
        sent.addTo(values, "sent");
        Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((name, value) -> texts.put(PREFIX + name, value.toString()));
        return texts;
    }
}
