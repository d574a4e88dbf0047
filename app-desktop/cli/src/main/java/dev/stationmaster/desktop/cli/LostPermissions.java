package dev.stationmaster.desktop.cli;

import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.TopicPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a user may do with one role and perhaps not with the next. It compares patterns, and lists one if in doubt.
final class LostPermissions {

    private LostPermissions() {}

    /// Such as `read orders,billing-*`.
    ///
    /// @param before null for full access
    static List<String> of(@Nullable Role before, Role after) {
        if (before == null) {
            return after.readsAll() && after.writesAll() ? List.of() : List.of("full access");
        }
        List<String> lost = new ArrayList<>();
        add(lost, "read", before.allowRead(), before.denyRead(), after.allowRead(), after.denyRead());
        add(lost, "write", before.allowWrite(), before.denyWrite(), after.allowWrite(), after.denyWrite());
        return lost;
    }

    private static void add(
            List<String> lost,
            String action,
            List<String> allowed,
            List<String> denied,
            List<String> nowAllowed,
            List<String> nowDenied) {
        List<String> patterns = Stream.concat(
                        allowed.stream().filter(pattern -> !covers(nowAllowed, pattern)),
                        nowDenied.stream().filter(pattern -> !allowed.isEmpty() && !denied.contains(pattern)))
                .distinct()
                .toList();
        if (!patterns.isEmpty()) {
            lost.add(action + " " + String.join(",", patterns));
        }
    }

    private static boolean covers(List<String> patterns, String pattern) {
        if (patterns.contains(pattern) || patterns.contains("*")) {
            return true;
        }
        boolean onlyPublishes = pattern.startsWith(NamePatterns.PUBLISH_ONLY);
        String name = onlyPublishes ? pattern.substring(NamePatterns.PUBLISH_ONLY.length()) : pattern;
        return !TopicPattern.isTopic(name)
                && NamePatterns.matchAny(onlyPublishes ? NamePatterns.toPublish(patterns) : patterns, name);
    }
}
