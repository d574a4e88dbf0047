package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the [MqttSessionDirectory] of the samples. It reads in the background, because a long list or a slow node
/// must not delay them. Thread-safe.
final class MqttSessionPoller {
    private static final Logger LOG = LoggerFactory.getLogger(MqttSessionPoller.class);
    private static final String STREAM = StationsReply.STREAM + StationsReply.INTERNAL_STREAM + "mqtt_sessions";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /// After a change, 10,000 sessions are read again in 3 s at the earliest.
    private static final long PAUSE_NANOS_PER_SESSION = 300_000;

    private final BrokerLink link;
    // Guarded by `this`.
    private MqttSessionDirectory directory = MqttSessionDirectory.NONE;
    private long dueNanos = System.nanoTime();
    private boolean isReading;

    MqttSessionPoller(BrokerLink link) {
        this.link = link;
    }

    synchronized MqttSessionDirectory latest() {
        return directory;
    }

    /// Starts a read if one is due.
    synchronized void maybeRefresh(List<StationsReply.Station> stations) {
        if (stations.stream().noneMatch(station -> station.name().equals(STREAM))) {
            directory = MqttSessionDirectory.NONE;
        } else if (!isReading && System.nanoTime() - dueNanos >= 0) {
            isReading = true;
            Thread.ofVirtual().name("mqtt-sessions").start(this::read);
        }
    }

    private void read() {
        MqttSessionDirectory read = latest();
        try {
            read = read.refreshed(link, false, TIMEOUT);
        } catch (BrokerException | Refusal e) {
            LOG.debug("Failed to read the MQTT sessions; will retry: {}", e.getMessage());
        } finally {
            onRead(read);
        }
    }

    private synchronized void onRead(MqttSessionDirectory read) {
        if (!read.version().equals(directory.version())) {
            dueNanos = System.nanoTime() + read.byGroup().size() * PAUSE_NANOS_PER_SESSION;
        }
        directory = read;
        isReading = false;
    }
}
