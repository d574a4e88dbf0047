package dev.stationmaster.gateway.contract;

import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.TopicRules;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/me`: who is calling, and what he may do.
///
/// @param role null for who may do everything with every station
public record Rights(String user, UserKind kind, @Nullable Role role) {
    public static final Rights ROOT = new Rights("root", UserKind.ROOT, null);

    private static final Pattern STATION_NAME = Pattern.compile("[a-z0-9_.-]+");

    /// For the station as a whole: false if one of its topics is denied, or only topics are allowed.
    public boolean mayRead(String station) {
        return role == null || role.mayRead(user, station);
    }

    /// @param station where the topic is stored: `mqtt`, or the station of its first level
    /// @param topic the whole topic, with its first level
    public boolean mayReadTopic(String station, String topic) {
        return readableTopics().test(station, topic);
    }

    /// As [#mayReadTopic], for many topics: the patterns are parsed once.
    public BiPredicate<String, String> readableTopics() {
        return role == null ? (_, _) -> true : topics(role.allowRead(), role.denyRead());
    }

    /// Whether [#mayReadTopic] can be true for a topic of the station.
    public boolean mayReadSomeTopics(String station) {
        return role == null
                || (isStationName(station)
                        && TopicRules.of(role.allowRead(), role.denyRead(), user, "")
                                .allowsSomeIn(station));
    }

    /// The parameters are those of [#mayReadTopic].
    public boolean mayWriteTopic(String station, String topic) {
        return role == null
                || topics(NamePatterns.toPublish(role.allowWrite()), role.denyWrite())
                        .test(station, topic);
    }

    private BiPredicate<String, String> topics(List<String> allow, List<String> deny) {
        TopicRules rules = TopicRules.of(allow, deny, user, "");
        return (station, topic) -> isStationName(station) && rules.allows(station, topic);
    }

    /// Whether it is spelled as a station is. Another spelling would get round a deny pattern.
    public static boolean isStationName(String name) {
        return STATION_NAME.matcher(name).matches();
    }

    /// The stations of the list that the user may read.
    public List<String> readable(List<String> stations) {
        return stations.stream().filter(this::mayRead).toList();
    }

    /// An event without a station may name several in its text, so it requires read permission on all.
    public boolean maySee(EventView event) {
        String station = event.about().station();
        return event.kind() == EventKind.NODE_DOWN
                || event.kind() == EventKind.NODE_UP
                || event.kind() == EventKind.NODE_REMOVED
                || event.kind() == EventKind.UNWATCHED
                || mayRead(station == null ? "" : station);
    }

    public boolean mayWrite(String name) {
        return role == null || role.mayWrite(user, name);
    }

    /// True for who may write, and for who may only publish.
    public boolean mayPublish(String name) {
        return role == null || role.mayPublish(user, name);
    }

    public boolean readsAll() {
        return role == null || role.readsAll();
    }

    public boolean writesAll() {
        return role == null || role.writesAll();
    }

    /// False for who may only look.
    public boolean writesSome() {
        return role == null
                || (!role.allowWrite().isEmpty() && !role.denyWrite().contains("*"));
    }

    /// Whether he may see and change what is the whole cluster's: nodes, users, notifications, settings.
    public boolean manages() {
        return role == null && kind != UserKind.APPLICATION;
    }
}
