package dev.stationmaster.engine.auth;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.engine.subject.SubjectPattern;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.TopicRules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a role means for subjects: each needs the right on its own name ([RoleNames]) and on the stream that stores
/// it. Of the broker's own subjects all are closed that are not named here. Thread-safe.
public final class RolePermissions implements Permissions {
    private static final String ACK = "$JS.ACK.";
    private static final String EVENT = "$JS.EVENT.";
    private static final String RESENT = "$memphis_dls_";
    private static final String INBOX_GRANT = "_inbox.";
    private static final String SERVICES = "$SRV.";

    /// Their fronts ask [Access] about what they touch.
    private static final List<String> CALLS = List.of(ACK, "$JS.API.", "$JS.FC.", "$JS.SNAPSHOT.ACK.");

    /// Likewise.
    private static final Set<String> REQUESTS = Set.of(
            "$memphis_station_creations",
            "$memphis_station_destructions",
            "$memphis_producer_creations",
            "$memphis_producer_destructions",
            "$memphis_consumer_creations",
            "$memphis_consumer_destructions",
            "$memphis_schema_creations",
            "$memphis_schema_attachments",
            "$memphis_schema_detachments",
            "$memphis_nacked_dls",
            "$memphis_schemaverse_dls",
            "$memphis_pm_acks",
            "$memphis_notifications",
            "$SYS.REQ.USER.INFO");

    /// Every SDK listens to these.
    private static final Set<String> NEWS = Set.of(
            "$memphis_sdk_clients_updates", "$memphis_sdk_configurations_updates", "$memphis_configurations_updates");

    /// With a station's name behind them: for its producers and its consumers.
    private static final List<String> STATION_NEWS = List.of("$memphis_schema_updates_", "$memphis_functions_updates_");

    private final UserRef user;
    private final Directory directory;

    RolePermissions(UserRef user, Directory directory) {
        this.user = user;
        this.directory = directory;
    }

    public UserRef user() {
        return user;
    }

    /// For a station as a whole: one denied topic takes the right away, and allowed topics do not give it.
    ///
    /// @param name of a station, a stream or a schema, in any spelling that the broker takes
    public boolean has(Right right, String name) {
        String inRoles = RoleNames.ofStream(name);
        return !name.startsWith(StationsReply.INTERNAL_STREAM)
                && allows(right, inRoles)
                && !deniesTopicOf(right, inRoles);
    }

    /// @param clientId `""` if the protocol has none
    public TopicRules topics(Right right, String clientId) {
        return TopicRules.of(right.allowed(user), right.denied(user), user.name(), clientId);
    }

    /// What to append to the refusal of a station; `""` unless one of its topics is denied.
    public String explainClosed(Right right, String station) {
        return TopicRules.explainClosed(right.denied(user), user.name(), station);
    }

    private boolean deniesTopicOf(Right right, String station) {
        return TopicRules.closingPattern(right.denied(user), user.name(), station)
                .isPresent();
    }

    /// Whether the role may have a right on some name that begins with the prefix. Errs towards yes.
    public boolean hasAnyUnder(String prefix) {
        return Stream.of(Right.values())
                .anyMatch(right -> RoleNames.mayOverlap(right.allowed(user), prefix + "*")
                        && !NamePatterns.matchAny(right.denied(user), prefix + "*"));
    }

    /// Whether the role may have a right on some name that does not begin with the prefix. Errs towards yes.
    public boolean hasAnyOutside(String prefix) {
        return Stream.of(Right.values())
                .flatMap(right -> NamePatterns.of(right.allowed(user)).stream())
                .anyMatch(pattern -> !pattern.startsWith(prefix));
    }

    /// Whether the right holds for every subject of the pattern, so that single messages need not be looked at.
    public boolean covers(Right right, String pattern) {
        if (!SubjectPattern.hasWildcards(pattern)) {
            return allowsSubject(right, pattern);
        }
        String name = name(right, pattern);
        return name != null
                && allows(right, name)
                && !RoleNames.mayOverlap(right.denied(user), name)
                && directory.streamsFor(pattern).stream().allMatch(stream -> has(right, stream.name()));
    }

    @Override
    public boolean mayPublish(String subject) {
        return isRequest(subject) || allowsSubject(Right.PUBLISH, subject);
    }

    @Override
    public boolean mayAskAnswerOn(String reply) {
        return allowsSubject(Right.PUBLISH, reply);
    }

    /// A member of a queue group takes messages away from the others, so it must be allowed all that it could get.
    @Override
    public boolean maySubscribe(String pattern, String queue) {
        if (pattern.startsWith(RESENT)) {
            return mayHearResent(pattern);
        }
        // SDKs listen before they are told that a station is not theirs, and an error would end them: they hear
        // nothing.
        if (NEWS.contains(pattern) || newsOf(pattern) != null) {
            return queue.isEmpty();
        }
        return (queue.isEmpty() && SubjectPattern.hasWildcards(pattern))
                ? allows(Right.READ, name(Right.READ, pattern))
                : covers(Right.READ, pattern);
    }

    @Override
    public boolean mayReceive(String subject) {
        if (subject.startsWith(RESENT)) {
            return mayHearResent(subject);
        }
        String station = newsOf(subject);
        return station == null
                ? NEWS.contains(subject) || allowsSubject(Right.READ, subject)
                : has(Right.READ, station) || has(Right.PUBLISH, station);
    }

    /// A consumer's delivery is its stream's, wherever it is sent. No client can make up its reply subject.
    @Override
    public boolean mayReceive(Message message) {
        return message.reply().startsWith(ACK)
                ? has(Right.READ, RoleNames.token(message.reply(), 2))
                : Inboxes.isInbox(message.subject()) || mayReceive(message.subject());
    }

    @Override
    public boolean filters(String pattern) {
        return true;
    }

    @Override
    public Optional<Responses> responses() {
        return Optional.of(Responses.of(-1, Duration.ofHours(1)));
    }

    /// Who only reads a stream must not tell its publishers what became of their messages.
    @Override
    public boolean mayAnswer(String subject) {
        return onStream(Right.PUBLISH, subject);
    }

    @Override
    public boolean hasOwnInboxes() {
        return true;
    }

    private static boolean isRequest(String subject) {
        return subject.startsWith("$") && (CALLS.stream().anyMatch(subject::startsWith) || REQUESTS.contains(subject));
    }

    private boolean allowsSubject(Right right, String subject) {
        return allows(right, name(right, subject)) && onStream(right, subject);
    }

    /// Unlike a station, a NATS stream or bucket can be purged by a message, so publishing to it counts as writing.
    private boolean onStream(Right right, String subject) {
        StreamRef stream = directory.streamFor(subject);
        return stream == null
                || has(right == Right.PUBLISH && stream.station().isEmpty() ? Right.WRITE : right, stream.name());
    }

    /// Null for what is closed. Other people's inboxes are opened by a pattern that says so, not by `*`.
    private @Nullable String name(Right right, String subject) {
        if (right == Right.READ && subject.startsWith(EVENT)) {
            return RoleNames.ofEvent(subject);
        }
        if (subject.startsWith(SERVICES)) {
            return serviceName(right, subject);
        }
        // What looks like a partition may be a plain subject all the same.
        if (subject.indexOf('$') > 0 && NamePatterns.matchAny(right.denied(user), PartitionNames.external(subject))) {
            return null;
        }
        // A partition's subjects hold topics, also those of a station that is created later.
        if (subject.indexOf('$') > 0 && deniesTopicOf(right, RoleNames.ofStream(subject))) {
            return null;
        }
        String name = RoleNames.ofSubject(subject);
        if (name == null || !subject.startsWith(Inboxes.PREFIX)) {
            return name;
        }
        return NamePatterns.matchAny(grants(right, INBOX_GRANT), name) ? name : null;
    }

    /// Discovery subjects are opened only by patterns that start with `$srv.`, not by `*`. Every service listens to the
    /// requests that address all services; sending one needs the right on all of them.
    private @Nullable String serviceName(Right right, String subject) {
        List<String> grants = grants(right, RoleNames.SERVICE_PREFIX);
        boolean addressesAll = RoleNames.token(subject, 2).isEmpty();
        if (addressesAll && right == Right.READ && !subject.endsWith(">")) {
            return grants.stream().filter(user::mayRead).findFirst().orElse(null);
        }
        String name = RoleNames.ofService(subject);
        boolean reachesDenied = addressesAll && right != Right.READ && RoleNames.mayOverlap(user.denyWrite(), name);
        return NamePatterns.matchAny(grants, name) && !reachesDenied ? name : null;
    }

    private List<String> grants(Right right, String prefix) {
        return right.allowed(user).stream()
                .filter(pattern -> pattern.startsWith(prefix))
                .toList();
    }

    private boolean allows(Right right, @Nullable String name) {
        return name != null
                && switch (right) {
                    case READ -> user.mayRead(name);
                    case WRITE -> user.mayWrite(name);
                    case PUBLISH -> user.mayPublish(name);
                };
    }

    /// The station whose news these are, else null.
    private static @Nullable String newsOf(String subject) {
        for (String prefix : STATION_NEWS) {
            if (subject.startsWith(prefix)) {
                return subject.substring(prefix.length());
            }
        }
        return null;
    }

    /// `<station>.<group>`; or `<station>_<group>` of older SDKs, which can be that of several stations.
    private boolean mayHearResent(String subject) {
        String names = subject.substring(RESENT.length());
        if (StationsReply.isStream(names)) {
            return false;
        }
        if (names.contains(".")) {
            return has(Right.READ, RoleNames.token(names, 0));
        }
        List<String> stations = IntStream.range(1, names.length())
                .filter(at -> names.charAt(at) == '_')
                .mapToObj(at -> names.substring(0, at))
                .filter(name -> directory.station(name) != null)
                .toList();
        return !stations.isEmpty() && stations.stream().allMatch(name -> has(Right.READ, name));
    }
}
