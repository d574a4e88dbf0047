package dev.stationmaster.desktop.link;

import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.gateway.api.MqttSessionEndpoints;
import dev.stationmaster.gateway.contract.MqttSessionNamesView;
import dev.stationmaster.gateway.contract.MqttSessionsView;

/// The calls of the management API for MQTT sessions.
public record MqttSessionCalls(ApiClient api) {
    /// @param sort the ID of a [MqttSessionsView.Order]
    public MqttSessionsView list(String filter, String sort, int offset, int limit) {
        return api.send(MqttSessionEndpoints.LIST
                .call()
                .queryIfSet(MqttSessionEndpoints.FILTER, filter)
                .query(MqttSessionEndpoints.SORT, sort)
                .query(MqttSessionEndpoints.OFFSET, offset)
                .query(MqttSessionEndpoints.LIMIT, limit));
    }

    public MqttSessionDetails get(MqttSessionRequests.Query query) {
        return api.send(MqttSessionEndpoints.GET
                .call()
                .query(MqttSessionEndpoints.CLIENT_ID, query.clientId())
                .queryIfSet(MqttSessionEndpoints.FILTER_TEXT, query.filter())
                .query(MqttSessionEndpoints.OFFSET, query.offset())
                .query(MqttSessionEndpoints.LIMIT, query.limit()));
    }

    public MqttSessionRequests.Deleted delete(String clientId) {
        return api.send(MqttSessionEndpoints.DELETE.call().body(new MqttSessionRequests.Target(clientId)));
    }

    public MqttSessionNamesView names(String knownVersion) {
        try {
            return api.send(MqttSessionEndpoints.NAMES.call().queryIfSet(MqttSessionEndpoints.KNOWN, knownVersion));
        } catch (LinkException failure) {
            if (failure.problem().code().equals("SM-ROUTE-UNKNOWN")) {
                return MqttSessionNamesView.NONE;
            }
            throw failure;
        }
    }
}
