package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.Permissions;
import dev.stationmaster.metadata.TopicPattern;
import dev.stationmaster.metadata.TopicRules;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The stations that a user may read and write, as patterns in which `*` is any run of characters. What no allowing
/// pattern matches is forbidden, and a denying one wins. Body of `POST /api/console/users/{name}/role`, where a list
/// that is left out is an empty one.
///
/// A pattern with `/`, `+`, `#` or `%`, or the prefix `topic:`, names topics instead: it is an MQTT filter in which
/// `%u` is the user's name and `%c` the client ID. Denying a topic also denies its stations as a whole.
///
/// In `allowWrite`, a pattern of names with the prefix `publish:` allows publishing, but not creating, changing or
/// deleting.
public record Role(List<String> allowRead, List<String> allowWrite, List<String> denyRead, List<String> denyWrite) {
    public static final Role NOTHING = new Role(List.of(), List.of(), List.of(), List.of());

    public Role {
        allowRead = tidy(allowRead);
        allowWrite = tidy(allowWrite);
        denyRead = tidy(denyRead);
        denyWrite = tidy(denyWrite);
    }

    private static List<String> tidy(@Nullable List<String> patterns) {
        return patterns == null
                ? List.of()
                : patterns.stream()
                        .filter(pattern -> !pattern.equals(Permissions.LEGACY_DENY_ALL))
                        .map(TopicPattern::normalize)
                        .distinct()
                        .sorted()
                        .toList();
    }

    /// No role includes the internal streams, which hold the sessions and messages of all users.
    ///
    /// @param name of a station, or of a stream as the API writes it
    public boolean mayRead(String name) {
        return mayRead("", name);
    }

    /// @param user for `%u`; `""` for any user
    boolean mayRead(String user, String name) {
        return !StationsReply.isInternal(name) && (readsAll() || allows(allowRead, denyRead, user, name));
    }

    /// @param name of a station, a stream or a schema
    public boolean mayWrite(String name) {
        return mayWrite("", name);
    }

    boolean mayWrite(String user, String name) {
        return !StationsReply.isInternal(name) && (writesAll() || allows(allowWrite, denyWrite, user, name));
    }

    boolean mayPublish(String user, String name) {
        if (StationsReply.isStream(name.toLowerCase(Locale.ROOT))) {
            return mayWrite(user, name);
        }
        return !StationsReply.isInternal(name)
                && (writesAll() || allows(NamePatterns.toPublish(allowWrite), denyWrite, user, name));
    }

    public boolean readsAll() {
        return allowRead.contains("*") && denyRead.isEmpty();
    }

    public boolean writesAll() {
        return allowWrite.contains("*") && denyWrite.isEmpty();
    }

    /// No other spelling of a name may get round a denying pattern, so one with letters beyond ASCII matches nothing.
    private static boolean allows(List<String> allowing, List<String> denying, String user, String asked) {
        String lower = asked.toLowerCase(Locale.ROOT);
        String name = StationsReply.isStream(lower)
                ? lower.substring(StationsReply.STREAM.length())
                : lower.replace('#', '.');
        return !name.isEmpty()
                && asked.chars().allMatch(letter -> letter > ' ' && letter <= '~')
                && NamePatterns.matchAny(allowing, name)
                && !NamePatterns.matchAny(denying, name)
                && TopicRules.closingPattern(denying, user, name).isEmpty();
    }
}
