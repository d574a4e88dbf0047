package dev.stationmaster.metadata;

import java.util.List;
import java.util.stream.Stream;

/// The patterns of a user that has a role: [NamePatterns] and [TopicPattern]s. What no allow pattern matches is
/// forbidden; deny wins over allow. Immutable.
public record Permissions(
        List<String> allowRead, List<String> allowWrite, List<String> denyRead, List<String> denyWrite) {
    /// Accompanies denied topics. A node or gateway of an earlier release would ignore those; it reads this pattern as
    /// all names, and so denies everything. This release ignores it. It is longer than any valid pattern of names.
    public static final String LEGACY_DENY_ALL = "*".repeat(121);

    public Permissions {
        allowRead = List.copyOf(allowRead);
        allowWrite = List.copyOf(allowWrite);
        denyRead = guarded(denyRead);
        denyWrite = guarded(denyWrite);
    }

    private static List<String> guarded(List<String> denied) {
        return denied.stream().anyMatch(TopicPattern::isTopic) && !denied.contains(LEGACY_DENY_ALL)
                ? Stream.concat(Stream.of(LEGACY_DENY_ALL), denied.stream()).toList()
                : List.copyOf(denied);
    }
}
