package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.QueuePolicy;
import dev.stationmaster.engine.partition.ReserveAdmission;
import java.util.List;
import java.util.stream.Stream;

/// What a message tells the queue that stores it.
///
/// @param ttlMillis how long it may wait; -1 for no limit
/// @param isRejectable whether a full queue may reject it; its publisher must then ask
/// [QueueAdministration#wasAdmitted]
public record QueueHeaders(int priority, long ttlMillis, boolean isRejectable, Origin origin) {
    public static final QueueHeaders NONE = new QueueHeaders(0, -1, false, Origin.PUBLISHED);

    private static final String ORIGIN_HEADER = ReserveAdmission.ORIGIN_HEADER;

    /// How the message came to the queue. Stored by name.
    public enum Origin {
        PUBLISHED,

        /// With the routing keys that it was published with.
        DEAD_LETTERED,

        /// With a routing key that a queue has set.
        REROUTED;

        public static Origin of(StationMessage message) {
            String name = HeaderBlock.value(message.headerBlock(), ORIGIN_HEADER);
            return Stream.of(values())
                    .filter(origin -> origin.name().equals(name))
                    .findFirst()
                    .orElse(PUBLISHED);
        }
    }

    void addTo(List<Header> headers) {
        if (priority > 0) {
            headers.add(new Header(QueuePolicy.PRIORITY_HEADER, Integer.toString(priority)));
        }
        if (ttlMillis >= 0) {
            headers.add(new Header(QueuePolicy.TTL_HEADER, Long.toString(ttlMillis)));
        }
        if (isRejectable) {
            headers.add(new Header(QueuePolicy.REJECTABLE_HEADER, "true"));
        }
        if (origin != Origin.PUBLISHED) {
            headers.add(new Header(ORIGIN_HEADER, origin.name()));
        }
    }
}
