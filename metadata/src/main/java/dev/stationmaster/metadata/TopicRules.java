package dev.stationmaster.metadata;

import java.util.List;
import java.util.Optional;

/// One right of a role, read or write, as it applies to the topics of one user and client ID. Immutable.
///
/// A pattern of names applies to the station that stores a topic, and a [TopicPattern] to the topic wherever it is
/// stored. Either kind allows, and a deny pattern of either kind wins. Station names are in lower case.
public final class TopicRules {
    /// Stores the topics whose first level is not a station.
    public static final String DEFAULT_STATION = "mqtt";

    public static final TopicRules ALL = of(List.of("*"), List.of(), "", "");

    private final List<String> allowedNames;
    private final List<String> deniedNames;
    private final List<TopicPattern> allowed;
    private final List<TopicPattern> denied;

    private TopicRules(
            List<String> allowedNames,
            List<String> deniedNames,
            List<TopicPattern> allowed,
            List<TopicPattern> denied) {
        this.allowedNames = allowedNames;
        this.deniedNames = deniedNames;
        this.allowed = allowed;
        this.denied = denied;
    }

    /// @param clientId `""` if the protocol has none
    public static TopicRules of(List<String> allow, List<String> deny, String user, String clientId) {
        return new TopicRules(
                allow,
                deny,
                allow.stream()
                        .filter(TopicPattern::isTopic)
                        .flatMap(pattern -> TopicPattern.allow(pattern, user, clientId).stream())
                        .toList(),
                deny.stream()
                        .filter(TopicPattern::isTopic)
                        .map(pattern -> TopicPattern.deny(pattern, user, clientId))
                        .toList());
    }

    /// A deny pattern for a topic that the station can hold. It closes the station to requests that name no topic.
    ///
    /// @param user `""` for any user
    public static Optional<String> closingPattern(List<String> deny, String user, String station) {
        for (String pattern : deny) {
            if (TopicPattern.isTopic(pattern)
                    && isIn(withoutPartition(station), TopicPattern.deny(pattern, user, ""))) {
                return Optional.of(pattern);
            }
        }
        return Optional.empty();
    }

    /// What to append to the refusal of a station that a deny pattern closes; `""` if none does.
    public static String explainClosed(List<String> deny, String user, String station) {
        return closingPattern(deny, user, station)
                .map(pattern ->
                        ": the role denies " + pattern + ", and this needs the right on all topics of " + station)
                .orElse("");
    }

    private static String withoutPartition(String name) {
        int dollar = name.indexOf('$', 1);
        return dollar < 0 ? name : name.substring(0, dollar);
    }

    private static boolean isIn(String station, TopicPattern pattern) {
        return station.equals(DEFAULT_STATION) || pattern.beginsWith(station);
    }

    /// @param station where the topic is stored
    public boolean allows(String station, String topic) {
        if (isDenied(station)) {
            return false;
        }
        if (allowed.isEmpty() && denied.isEmpty()) {
            return isAllowed(station);
        }
        String[] levels = TopicPattern.split(topic);
        return (isAllowed(station) || matchAny(allowed, levels)) && !matchAny(denied, levels);
    }

    private static boolean matchAny(List<TopicPattern> patterns, String[] topic) {
        for (TopicPattern pattern : patterns) {
            if (pattern.matches(topic)) {
                return true;
            }
        }
        return false;
    }

    /// Whether it allows every topic of the filter that the station stores. One pattern must cover the filter.
    public boolean allowsAll(String station, String filter) {
        String[] levels = TopicPattern.split(filter);
        return !isDenied(station)
                && (isAllowed(station) || allowed.stream().anyMatch(pattern -> pattern.covers(levels)))
                && denied.stream().noneMatch(pattern -> pattern.overlaps(levels));
    }

    /// Whether it may allow a topic of the filter that the station stores. Errs towards yes.
    public boolean allowsSome(String station, String filter) {
        String[] levels = TopicPattern.split(filter);
        return !isDenied(station)
                && (isAllowed(station)
                        || allowed.stream().anyMatch(pattern -> isIn(station, pattern) && pattern.overlaps(levels)))
                && denied.stream().noneMatch(pattern -> pattern.covers(levels));
    }

    /// Whether it may allow a topic that the station stores. Errs towards yes.
    public boolean allowsSomeIn(String station) {
        return !isDenied(station)
                && (isAllowed(station) || allowed.stream().anyMatch(pattern -> isIn(station, pattern)));
    }

    /// Whether the role has a topic pattern for this right, usable or not.
    public boolean hasTopicPatterns() {
        return !denied.isEmpty() || allowedNames.stream().anyMatch(TopicPattern::isTopic);
    }

    private boolean isAllowed(String station) {
        return NamePatterns.matchAny(allowedNames, station);
    }

    private boolean isDenied(String station) {
        return NamePatterns.matchAny(deniedNames, station);
    }
}
