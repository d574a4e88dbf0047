package dev.stationmaster.gateway.contract;

import java.util.Map;

/// `GET /api/console/mqtt/session-names`: the client IDs of the sessions with a group on a station that the caller may
/// read. All other responses name a session by its group.
///
/// @param version pass it as `known` in the next request
/// @param unchanged true if the request had this version; `clientIds` is empty then
/// @param clientIds by the name of the group
public record MqttSessionNamesView(String version, boolean unchanged, Map<String, String> clientIds) {
    public static final MqttSessionNamesView NONE = new MqttSessionNamesView("", false, Map.of());

    public MqttSessionNamesView {
        clientIds = Map.copyOf(clientIds);
    }
}
