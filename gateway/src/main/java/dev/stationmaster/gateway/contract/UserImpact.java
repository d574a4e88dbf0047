package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.stream.Stream;

/// What stops working if a user is deleted or gets another role.
///
/// @param effects English sentences, at most [#EFFECTS_MAX] of each kind and then one that counts the rest
/// @param isComplete false if more may stop, because a part of the cluster did not respond in time
public record UserImpact(List<String> effects, boolean isComplete) {
    public static final int EFFECTS_MAX = 8;

    public static final UserImpact NONE = new UserImpact(List.of(), true);

    public static final UserImpact UNKNOWN = new UserImpact(List.of(), false);

    public UserImpact {
        effects = List.copyOf(effects);
    }

    /// The effects, and a sentence if they are incomplete.
    public List<String> lines() {
        return isComplete
                ? effects
                : Stream.concat(effects.stream(), Stream.of("Not all routes, schedules and sessions could be checked."))
                        .toList();
    }
}
