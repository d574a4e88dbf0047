package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.engine.contract.MqttSessionRequests.ListRequest;
import dev.stationmaster.engine.contract.MqttSessionRequests.Listing;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.MqttNodeRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// The stored MQTT sessions by the name of their consumer groups. Immutable.
///
/// @param version changes when a session does
public record MqttSessionDirectory(String version, Map<String, MqttSessionInfo> byGroup) {
    public static final MqttSessionDirectory NONE = new MqttSessionDirectory(Listing.NONE.version(), Map.of());

    public MqttSessionDirectory {
        byGroup = Map.copyOf(byGroup);
    }

    /// When the session that owns a group went offline, since 1970; 0 if it is online, or the group is no session's.
    long offlineSinceMillis(String station, String group) {
        MqttSessionInfo session = byGroup.get(group);
        return session == null || session.online() || !session.stations().contains(station) ? 0 : session.sinceMillis();
    }

    /// The current sessions, which costs one small response while none has changed. The result has the version of its
    /// first page, so a change between pages is read next time.
    ///
    /// @param catchUp whether it must reflect every change before this call
    /// @param timeout for each page
    public MqttSessionDirectory refreshed(BrokerLink link, boolean catchUp, Duration timeout) {
        Listing first = page(link, new ListRequest(version, "", catchUp), timeout);
        if (first.version().equals(version)) {
            return this;
        }
        Map<String, MqttSessionInfo> sessions = new HashMap<>();
        Listing page = first;
        while (true) {
            page.sessions().forEach(session -> sessions.put(session.group(), session));
            if (page.next() == null) {
                return new MqttSessionDirectory(first.version(), sessions);
            }
            page = page(link, new ListRequest("", page.next(), false), timeout);
        }
    }

    private static Listing page(BrokerLink link, ListRequest request, Duration timeout) {
        return new MqttNodeRequests(link)
                .send(MqttSessionRequests.LIST, request, Listing.class, timeout, "SM-MQTT-SESSION-UNKNOWN");
    }
}
