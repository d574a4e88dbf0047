package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.PriorityGroups;
import dev.stationmaster.engine.consumer.PriorityGroups.Policy;
import dev.stationmaster.engine.jsapi.RequestBody;

/// The fields of a pull request that concern priority groups (NATS ADR-42). Immutable.
///
/// @param minPending 0 if not set, like `minAckPending`
/// @param pinId `""` unless the client believes that it is pinned
/// @param rank the request's `priority`; the lowest is served first
record PullPriority(String group, long minPending, long minAckPending, String pinId, long rank) {
    static final PullPriority NONE = new PullPriority("", 0, 0, "", 0);

    private static final int RANK_MAX = 9;

    static PullPriority of(RequestBody body) {
        return new PullPriority(
                body.string("group"),
                body.number("min_pending", 0),
                body.number("min_ack_pending", 0),
                body.string("id"),
                body.number("priority", 0));
    }

    /// Returns the status that refuses the request, or `""` if it suits a consumer with these settings.
    String refusal(PriorityGroups groups) {
        if ((minPending != 0 || minAckPending != 0) && groups.policy() != Policy.OVERFLOW) {
            return StatusFrame.NOT_OVERFLOW;
        }
        if (!pinId.isEmpty() && groups.policy() != Policy.PINNED_CLIENT) {
            return StatusFrame.NOT_PINNED;
        }
        if (rank < 0 || rank > RANK_MAX) {
            return StatusFrame.PRIORITY_OUT_OF_RANGE;
        }
        if (!groups.isEnabled() || groups.names().contains(group)) {
            return "";
        }
        return group.isEmpty() ? StatusFrame.GROUP_MISSING : StatusFrame.GROUP_INVALID;
    }

    /// Whether the backlog reaches either minimum, or the request sets none.
    boolean acceptsBacklog(long pending, long ackPending) {
        return (minPending <= 0 && minAckPending <= 0)
                || (minPending > 0 && pending >= minPending)
                || (minAckPending > 0 && ackPending >= minAckPending);
    }
}
