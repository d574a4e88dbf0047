package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.message.MessageTopics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/topics/value`: the current state of a topic.
///
/// @param station into which it is published now
/// @param messages how many are stored
/// @param last the newest stored message; null if there is none
/// @param retained null if there is none
/// @param numericFields the paths of the numbers in the newest of the two; `""` if its payload is a number itself
public record TopicDetail(
        String topic,
        String station,
        long messages,
        @Nullable TopicValue last,
        @Nullable TopicValue retained,
        List<String> numericFields) {
    public static final String DEFAULT_STATION = MessageTopics.DEFAULT_STATION;
}
