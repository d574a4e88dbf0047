package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.MessageTopics;
import java.util.Optional;

/// Where a topic's messages are stored: `sensors/room1/temp` is the key `room1/temp` of station `sensors`, if that
/// exists; otherwise the whole topic is a key of station [#DEFAULT_STATION].
public record TopicAddress(String station, Optional<String> key) {
    public static final String DEFAULT_STATION = MessageTopics.DEFAULT_STATION;

    public String topic() {
        return key.map(levels -> MessageTopics.ofKey(station, levels)).orElse(station);
    }
}
