package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.auth.Right;
import dev.stationmaster.engine.auth.RolePermissions;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.metadata.TopicRules;
import org.jspecify.annotations.Nullable;

/// One client's rights on single topics, by the role that its user has now. Thread-safe.
///
/// A `station` is the one that stores the topic, or the topics of the filter that are asked about.
public final class TopicRights {
    private final Access access;
    private final ClientIdentity identity;
    private final String clientId;

    /// Replaced by whichever thread first sees a changed user.
    private volatile @Nullable Parsed parsed;

    private record Parsed(UserRef user, TopicRules read, TopicRules write) {}

    /// @param clientId for `%c`; `""` if the protocol has none
    TopicRights(Access access, ClientIdentity identity, String clientId) {
        this.access = access;
        this.identity = identity;
        this.clientId = clientId;
    }

    public boolean mayRead(String station, String topic) {
        return rules(Right.READ).allows(station, topic);
    }

    public boolean mayWrite(String station, String topic) {
        return rules(Right.PUBLISH).allows(station, topic);
    }

    public boolean mayReadAll(String station, String filter) {
        return rules(Right.READ).allowsAll(station, filter);
    }

    /// Errs towards yes.
    public boolean mayReadSome(String station, String filter) {
        return rules(Right.READ).allowsSome(station, filter);
    }

    /// Errs towards yes.
    public boolean mayReadSomeIn(String station) {
        return rules(Right.READ).allowsSomeIn(station);
    }

    /// Errs towards yes.
    boolean mayWriteSomeIn(String station) {
        return rules(Right.PUBLISH).allowsSomeIn(station);
    }

    /// Whether the role has topic patterns for reading.
    public boolean readsByTopic() {
        return rules(Right.READ).hasTopicPatterns();
    }

    /// Whether the role has topic patterns for writing.
    public boolean writesByTopic() {
        return rules(Right.PUBLISH).hasTopicPatterns();
    }

    /// The error for a topic that the user may not write.
    public String writeRefusal(String station, String topic) {
        return "user " + identity.user() + " may not write to "
                + (writesByTopic() ? "topic " + topic : "station " + station);
    }

    @SuppressWarnings("ReferenceEquality") // The directory replaces a user that has changed.
    private TopicRules rules(Right right) {
        RolePermissions role = access.role(identity).orElse(null);
        if (role == null) {
            return TopicRules.ALL;
        }
        Parsed known = parsed;
        if (known == null || known.user() != role.user()) {
            known = new Parsed(role.user(), role.topics(Right.READ, clientId), role.topics(Right.PUBLISH, clientId));
            parsed = known;
        }
        return right == Right.READ ? known.read() : known.write();
    }
}
