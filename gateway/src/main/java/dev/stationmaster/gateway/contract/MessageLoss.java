package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an action costs one station. The previews of all actions on stations and consumer groups report this.
///
/// @param deleted stored messages that are permanently deleted
/// @param isExact false if the numbers are estimates
/// @param schedules pending schedules that are deleted
/// @param deadLetters dead letters that are deleted; null if the database did not respond
/// @param groups the groups that will not receive messages which they have not acknowledged; at most
///     [#GROUPS_MAX], the most affected first
/// @param moreGroups how many more groups are affected
/// @param retained at most this many retained MQTT messages are deleted
/// @param mqttBacklogKept up to this many of the messages in `groups` are kept for each MQTT session and shared
///     subscription; 0 if none are
/// @param isRetainedUnknown true if the retained messages could not be counted; `retained` is then 0
public record MessageLoss(
        String station,
        long deleted,
        boolean isExact,
        long schedules,
        @Nullable Long deadLetters,
        List<Group> groups,
        int moreGroups,
        long retained,
        int mqttBacklogKept,
        boolean isRetainedUnknown) {
    public static final int GROUPS_MAX = 20;

    public record Group(String group, long unacknowledged) {}

    public MessageLoss {
        groups = List.copyOf(groups);
    }

    /// For an action that does not concern MQTT.
    public MessageLoss(
            String station,
            long deleted,
            boolean isExact,
            long schedules,
            @Nullable Long deadLetters,
            List<Group> groups,
            int moreGroups) {
        this(station, deleted, isExact, schedules, deadLetters, groups, moreGroups, 0, 0, false);
    }

    /// @param retainedMessages null if they could not be counted
    public MessageLoss withMqtt(@Nullable Long retainedMessages, int backlogKept) {
        return new MessageLoss(
                station,
                deleted,
                isExact,
                schedules,
                deadLetters,
                groups,
                moreGroups,
                retainedMessages == null ? 0 : retainedMessages,
                backlogKept,
                retainedMessages == null);
    }

    /// Whether the action is known to cost nothing.
    public boolean losesNothing() {
        return deleted == 0
                && schedules == 0
                && retained == 0
                && !isRetainedUnknown
                && deadLetters != null
                && deadLetters == 0
                && groups.isEmpty()
                && moreGroups == 0;
    }

    /// For a caller who may change the station, but not see its groups.
    public MessageLoss withoutGroupNames() {
        return new MessageLoss(
                station,
                deleted,
                isExact,
                schedules,
                deadLetters,
                List.of(),
                groups.size() + moreGroups,
                retained,
                mqttBacklogKept,
                isRetainedUnknown);
    }
}
