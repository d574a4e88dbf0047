package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;

/// Where a message is stored. Stored as JSON.
///
/// @param partition from 1; 0 for a retained message, whose station is its filter and whose sequence is its revision
record MessagePosition(long stationId, String station, int partition, long sequence) {
    static MessagePosition of(StationClient client, String station, PublishResult.Stored stored) {
        long stationId = client.station(station).map(Station::id).orElse(0L);
        return new MessagePosition(stationId, station, stored.partition(), stored.sequence());
    }

    static MessagePosition ofRetained(TopicFilter filter, long revision) {
        return new MessagePosition(0, filter.text(), 0, revision);
    }

    boolean inRetained() {
        return partition == 0;
    }

    boolean isIn(long id, String name) {
        return stationId == id && station.equals(name);
    }
}
