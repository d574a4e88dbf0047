package dev.stationmaster.gateway.station;

import dev.stationmaster.gateway.contract.MessageLoss;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Adds up a [MessageLoss] over the partitions of a station. Confined to one thread.
final class LossTally {
    private final String station;
    private final Map<String, Long> groups = new TreeMap<>();
    private long deleted;
    private boolean isExact = true;
    private boolean hasMqttBacklog;
    private long schedules;
    private @Nullable Long deadLetters = 0L;

    LossTally(String station) {
        this.station = station;
    }

    void addDeleted(long messages) {
        deleted += messages;
    }

    void markEstimated() {
        isExact = false;
    }

    void markMqttBacklog() {
        hasMqttBacklog = true;
    }

    boolean hasMqttBacklog() {
        return hasMqttBacklog;
    }

    void addSchedules(long count) {
        schedules += count;
    }

    /// @param count null if unknown
    void setDeadLetters(@Nullable Long count) {
        deadLetters = count;
    }

    void addUnacknowledged(String group, long messages) {
        if (messages > 0) {
            groups.merge(group, messages, Long::sum);
        }
    }

    MessageLoss total() {
        List<MessageLoss.Group> listed = groups.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MessageLoss.GROUPS_MAX)
                .map(group -> new MessageLoss.Group(group.getKey(), group.getValue()))
                .toList();
        return new MessageLoss(
                station, deleted, isExact, schedules, deadLetters, listed, groups.size() - listed.size());
    }
}
