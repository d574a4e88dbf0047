package dev.stationmaster.engine.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// An MQTT session with its backlog, its will and a page of its filters.
///
/// @param backlog undelivered and unacknowledged messages, including `savedCopies`; null if a part is unknown
/// @param groups its consumer groups, by station
/// @param savedCopies messages that are kept for it although their station has removed them or is deleted; null if
/// unknown
/// @param filters ascending by their text
/// @param matchingFilters how many of all `filterCount` match the request
public record MqttSessionDetails(
        MqttSessionInfo session,
        @Nullable Long backlog,
        List<Group> groups,
        @Nullable Long savedCopies,
        @Nullable Will will,
        List<Filter> filters,
        int matchingFilters,
        int filterCount) {
    public static final int WILL_HEAD_BYTES = 4096;

    /// @param lag null if the station did not respond
    public record Group(String station, @Nullable Long lag) {}

    /// @param payload Base64 of its first 4,096 bytes
    public record Will(String topic, int qos, boolean retain, long delaySeconds, String payload, int payloadBytes) {}

    /// @param filter as the client sent it
    /// @param qos as granted
    /// @param sinceMillis when it was subscribed, since 1970
    public record Filter(String filter, int qos, boolean noLocal, boolean retainAsPublished, long sinceMillis) {}

    public MqttSessionDetails {
        groups = List.copyOf(groups);
        filters = List.copyOf(filters);
    }
}
