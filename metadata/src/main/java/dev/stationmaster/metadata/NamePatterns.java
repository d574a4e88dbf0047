package dev.stationmaster.metadata;

import java.util.List;

/// The patterns of [Permissions]: `*` is any run of characters, all else stands for itself. Asked for each message of
/// a user with a role, so nothing is compiled, and no name makes it slow.
public final class NamePatterns {
    /// Marks a pattern of the write list that allows publishing only. For earlier releases it matches no station.
    public static final String PUBLISH_ONLY = "publish:";

    private NamePatterns() {}

    /// Whether one of the patterns matches the whole name. A [TopicPattern] matches no name, nor does a pattern that
    /// begins with [#PUBLISH_ONLY].
    public static boolean matchAny(List<String> patterns, String name) {
        for (String pattern : patterns) {
            if (!pattern.equals(Permissions.LEGACY_DENY_ALL) && matches(pattern, 0, name) && !isPublishOnly(pattern)) {
                return true;
            }
        }
        return false;
    }

    /// As [#matchAny] for a write list, including its patterns that allow publishing only.
    public static boolean matchAnyToPublish(List<String> patterns, String name) {
        for (String pattern : patterns) {
            if (matches(pattern, isPublishOnly(pattern) ? PUBLISH_ONLY.length() : 0, name)) {
                return true;
            }
        }
        return false;
    }

    /// A write list as it applies to publishing: without the mark [#PUBLISH_ONLY].
    public static List<String> toPublish(List<String> patterns) {
        return patterns.stream()
                .map(pattern -> isPublishOnly(pattern) ? pattern.substring(PUBLISH_ONLY.length()) : pattern)
                .toList();
    }

    /// Whether an allow list has every pattern of another, or `*`. False does not prove that it allows less.
    public static boolean includes(List<String> allowed, List<String> other) {
        return allowed.contains("*") || allowed.containsAll(other);
    }

    private static boolean isPublishOnly(String pattern) {
        return pattern.startsWith(PUBLISH_ONLY) && !TopicPattern.isTopic(pattern);
    }

    /// The patterns of a role's list that match names.
    public static List<String> of(List<String> patterns) {
        return patterns.stream()
                .filter(pattern -> !TopicPattern.isTopic(pattern) && !pattern.equals(Permissions.LEGACY_DENY_ALL))
                .filter(pattern -> !isPublishOnly(pattern))
                .toList();
    }

    /// @param start of the pattern, after a mark
    private static boolean matches(String pattern, int start, String name) {
        int star = pattern.indexOf('*');
        if (star < 0) {
            return pattern.length() - start == name.length()
                    && pattern.endsWith(name)
                    && !TopicPattern.isTopic(pattern);
        }
        int at = star - start;
        if (!name.regionMatches(0, pattern, start, at)) {
            return false;
        }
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
