package dev.stationmaster.engine.meta;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Describes what changes when the users of an older database replace those of the nodes.
final class UserRollback {
    private static final int NAMES_SHOWN_MAX = 50;

    private UserRollback() {}

    static String describe(UserTable copy, List<UserRef> stored) {
        Map<String, UserRef> removed = new TreeMap<>(copy.byName());
        List<String> restored = new ArrayList<>();
        List<String> reverted = new ArrayList<>();
        for (UserRef user : stored) {
            UserRef known = removed.remove(user.name());
            if (known == null) {
                restored.add(user.name());
            } else if (!known.equals(user)) {
                reverted.add(user.name());
            }
        }
        String changes = sentence("Can log in again", restored)
                + sentence("Password or role reverted", reverted)
                + sentence("Removed", List.copyOf(removed.keySet()));
        return changes.isEmpty()
                ? "Its users are the same as the brokers'."
                : "Its users replace the brokers'. " + changes + "Review them with `stationmaster user ls`.";
    }

    private static String sentence(String label, List<String> names) {
        if (names.isEmpty()) {
            return "";
        }
        int shown = Math.min(names.size(), NAMES_SHOWN_MAX);
        String more = shown < names.size() ? " and " + (names.size() - shown) + " more" : "";
        return label + ": " + String.join(", ", names.subList(0, shown)) + more + ". ";
    }
}
