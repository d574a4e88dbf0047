package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.engine.contract.MqttSessionRequests;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/// 450 sleeping sensors, and a home server with 1,200 filters and a will.
public final class PreviewSessions {
    public static final String HOME = "Home Assistant/7f3A";

    public final List<MqttSessionInfo> stored = new CopyOnWriteArrayList<>();
    public volatile Map<String, String> clientIds = Map.of();

    PreviewSessions() {
        stored.add(new MqttSessionInfo(
                HOME,
                "mqtt-home",
                "homeassistant",
                true,
                PreviewLink.NOW - 7_200_000,
                3600,
                true,
                List.of("mqtt", "orders")));
        stored.addAll(IntStream.range(100, 550)
                .mapToObj(i -> new MqttSessionInfo(
                        "Sensor_" + i,
                        "mqtt-sensor_" + i,
                        "devices",
                        false,
                        PreviewLink.NOW - i * 60_000L,
                        1_209_600,
                        false,
                        List.of("mqtt")))
                .toList());
    }

    MqttSessionsView list(String filter, int offset, int limit) {
        List<MqttSessionsView.Row> matching = stored.stream()
                .filter(session -> session.clientId().contains(filter))
                .map(session -> new MqttSessionsView.Row(session, 12L))
                .toList();
        return new MqttSessionsView(
                matching.stream().skip(offset).limit(limit).toList(), matching.size(), stored.size(), 1);
    }

    MqttSessionDetails get(MqttSessionRequests.Query query) {
        MqttSessionInfo session = stored.stream()
                .filter(each -> each.clientId().equals(query.clientId()))
                .findFirst()
                .orElseThrow(() -> LinkException.refused("SM-MQTT-SESSION-UNKNOWN", "No such session"));
        int count = session.online() ? 1200 : 1;
        List<MqttSessionDetails.Filter> matching = IntStream.range(1000, 1000 + count)
                .mapToObj(i -> new MqttSessionDetails.Filter(
                        "zigbee/device-" + i + "/state", 1, i == 1000, false, session.sinceMillis()))
                .filter(each -> each.filter().contains(query.filter()))
                .toList();
        byte[] payload = "{\"token\":\"s3cret\"}".getBytes(StandardCharsets.UTF_8);
        return new MqttSessionDetails(
                session,
                12L,
                List.of(new MqttSessionDetails.Group("orders", 9L)),
                3L,
                session.hasWill()
                        ? new MqttSessionDetails.Will(
                                "home/status", 1, true, 30, Base64.getEncoder().encodeToString(payload), payload.length)
                        : null,
                matching.stream().skip(query.offset()).limit(query.limit()).toList(),
                matching.size(),
                count);
    }

    MqttSessionRequests.Deleted delete(String clientId) {
        stored.removeIf(session -> session.clientId().equals(clientId));
        return new MqttSessionRequests.Deleted(clientId, 12L, false);
    }
}
