package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.MqttSessionInfo;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/mqtt/sessions`: a page of the stored MQTT sessions.
///
/// @param matching how many match the filter
/// @param total how many are stored, and `online` how many of all these are connected
public record MqttSessionsView(List<Row> sessions, int matching, int total, int online) {
    public static final MqttSessionsView NONE = new MqttSessionsView(List.of(), 0, 0, 0);

    /// @param backlog undelivered and unacknowledged messages, including saved copies; null if a part is unknown
    public record Row(MqttSessionInfo session, @Nullable Long backlog) {}

    /// Ties are ordered by client ID.
    public enum Order {
        ID,
        /// The largest first.
        BACKLOG,
        /// The one that has been offline longest first.
        OFFLINE;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public MqttSessionsView {
        sessions = List.copyOf(sessions);
    }
}
