package dev.stationmaster.gateway.topic;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.engine.message.TopicKeys;
import java.util.Optional;

/// A partition of a station, and how its subjects stand for topics. Immutable.
///
/// @param id differs from that of an earlier stream with the same name
/// @param group its Raft group
record TopicPartition(String station, int number, String stream, String id, String group) {
    private static final String BEFORE_KEY = ".final.";

    static TopicPartition of(String station, StationsReply.Partition partition) {
        return new TopicPartition(
                station, partition.partition(), partition.stream(), partition.streamId(), partition.group());
    }

    /// Empty for a subject without a topic key, or with one that MQTT cannot express.
    Optional<String> topicOf(String subject) {
        return MessageTopics.ofSubject(station, subject).filter(TopicSelection::isTopic);
    }

    String subjectOf(String topic) {
        return stream + BEFORE_KEY + TopicKeys.toTokens(isDefault() ? topic : topic.substring(station.length() + 1));
    }

    String label() {
        return station + "/" + number;
    }

    private boolean isDefault() {
        return station.equals(MessageTopics.DEFAULT_STATION);
    }
}
