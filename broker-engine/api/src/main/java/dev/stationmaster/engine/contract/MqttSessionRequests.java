package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The JSON requests by which the gateway inspects and deletes MQTT sessions. Any node responds for the whole cluster.
/// A response to a failed request has the fields `error` and `kind`.
public final class MqttSessionRequests {
    /// Takes a [ListRequest] and returns a [Listing].
    public static final String LIST = "$SM.API.MQTT.SESSIONS";

    /// Returns [SavedCopies].
    public static final String SAVED = "$SM.API.MQTT.SESSION_COPIES";

    /// Takes a [Query] and returns [MqttSessionDetails].
    public static final String GET = "$SM.API.MQTT.SESSION";

    /// Takes a [Target] and returns [Deleted].
    public static final String DELETE = "$SM.API.MQTT.SESSION_DELETE";

    /// @param known the version that the caller has; the listing is empty if that is still current
    /// @param after `next` of the previous page; `""` for the first
    /// @param catchUp whether the node first asks the leader for the latest changes
    public record ListRequest(String known, String after, boolean catchUp) {}

    /// @param sessions ascending by group
    /// @param next null on the last page
    public record Listing(
            String version,
            List<MqttSessionInfo> sessions,
            @Nullable String next) {
        public static final Listing NONE = new Listing("none", List.of(), null);
    }

    /// The messages that exist only as copies. Both fields name sessions by their group.
    ///
    /// @param unknown those whose copies could not be counted
    public record SavedCopies(Map<String, Long> counts, Set<String> unknown) {
        public static final SavedCopies NONE = new SavedCopies(Map.of(), Set.of());
    }

    /// @param filter text that the session's filters must contain; `offset` and `limit` select among those
    public record Query(String clientId, String filter, int offset, int limit) {}

    /// Names a session.
    public record Target(@Nullable String clientId) {}

    /// @param discarded its backlog; null if that was unknown
    public record Deleted(String clientId, @Nullable Long discarded, boolean wasOnline) {}

    private MqttSessionRequests() {}
}
