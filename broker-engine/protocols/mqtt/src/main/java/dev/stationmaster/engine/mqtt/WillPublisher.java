package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StationServices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publishes wills with the rights that their users have now. Thread-safe.
final class WillPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(WillPublisher.class);

    private final StationServices stations;
    private final BlockingPublisher publisher;
    private final StationClient node;

    WillPublisher(StationServices stations, RetainedMessages retained) {
        this.stations = stations;
        this.publisher = new BlockingPublisher(stations, retained);
        this.node = stations.openDetached("", ApplicationMessage.PROTOCOL, "mqtt-wills");
    }

    /// Whether [#publish] would wait for the deletion of a station.
    boolean isHeld(Will will) {
        return node.holdOn(node.locate(will.message().topic()).station()) != null;
    }

    /// Blocks. A will that is refused is logged and dropped. Its message ID makes a repeated call harmless.
    ///
    /// @throws StationException if it should be tried again
    void publish(String name, SessionRecord session, Will will) {
        try {
            StationClient client = stations.openDetachedForTopics(
                    session.user(), ApplicationMessage.PROTOCOL, name, session.clientId());
            String id = ApplicationMessage.ID_PREFIX + session.presence().connection();
            publisher.publish(
                    client, will.message().withExpiry(ApplicationMessage.expiryTime(will.expirySeconds())), id);
        } catch (StationException e) {
            if (e.kind() == Kind.UNAVAILABLE) {
                throw e;
            }
            if (e.kind() == Kind.NOT_FOUND) {
                // Its station was just deleted, so the next attempt goes to the default station.
                throw BlockingCalls.unavailable(String.valueOf(e.getMessage()));
            }
            LOG.warn("The will of MQTT session {} was refused: {}", name, e.getMessage());
        }
    }
}
