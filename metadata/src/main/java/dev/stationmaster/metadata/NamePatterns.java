package dev.stationmaster.metadata;

import java.util.List;

/// The patterns of [Permissions]: `*` is any run of characters, all else stands for itself. Asked for each message of
/// a user with a role, so nothing is compiled, and no name makes it slow.
public final class NamePatterns {
    private NamePatterns() {}

    /// Whether one of the patterns matches the whole name. A [TopicPattern] matches no name.
    public static boolean matchAny(List<String> patterns, String name) {
        for (String pattern : patterns) {
            if (!pattern.equals(Permissions.LEGACY_DENY_ALL) && matches(pattern, name)) {
                return true;
            }
        }
        return false;
    }

    /// The patterns of a role's list that match names.
    public static List<String> of(List<String> patterns) {
        return patterns.stream()
                .filter(pattern -> !TopicPattern.isTopic(pattern) && !pattern.equals(Permissions.LEGACY_DENY_ALL))
                .toList();
    }

    private static boolean matches(String pattern, String name) {
        int star = pattern.indexOf('*');
        if (star < 0 || !name.regionMatches(0, pattern, 0, star)) {
            return pattern.equals(name) && !TopicPattern.isTopic(pattern);
        }
        int at = star;
        for (int next; (next = pattern.indexOf('*', star + 1)) >= 0; star = next) {
            int found = name.indexOf(pattern.substring(star + 1, next), at);
            if (found < 0) {
                return false;
            }
            at = found + next - star - 1;
        }
        int rest = pattern.length() - star - 1;
        return name.length() - rest >= at && name.regionMatches(name.length() - rest, pattern, star + 1, rest);
    }
}
