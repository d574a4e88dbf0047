package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.consumer.QueuePolicy;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import java.util.List;

/// What a message tells the queue that stores it.
///
/// @param ttlMillis how long it may wait; -1 for no limit
/// @param isRejectable whether a full queue may reject it; its publisher must then ask
/// [QueueAdministration#wasAdmitted]
/// @param hasDeaths whether the broker itself wrote its dead-letter history
public record QueueHeaders(int priority, long ttlMillis, boolean isRejectable, boolean hasDeaths) {
    public static final QueueHeaders NONE = new QueueHeaders(0, -1, false, false);

    static final String DEATHS_HEADER = "sm-deaths";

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
        if (hasDeaths) {
            headers.add(new Header(DEATHS_HEADER, "true"));
        }
    }

    public static boolean hasDeaths(StationMessage message) {
        return HeaderBlock.value(message.headerBlock(), DEATHS_HEADER) != null;
    }
}
