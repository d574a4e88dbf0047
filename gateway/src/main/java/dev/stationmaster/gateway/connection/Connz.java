package dev.stationmaster.gateway.connection;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.stationmaster.gateway.contract.ConnectionsView;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A node's `/connz` page.
///
/// @param now by the node's clock
public record Connz(@JsonProperty("server_id") String serverId, Instant now, List<Client> connections) {

    /// The counters start at zero when the client connects.
    public record Client(
            long cid,
            @Nullable String type,
            @JsonProperty("authorized_user") @Nullable String authorizedUser,
            @Nullable String name,
            @Nullable String lang,
            @Nullable String version,
            String ip,
            int port,
            Instant start,
            int subscriptions,
            @JsonProperty("pending_bytes") long pendingBytes,
            @JsonProperty("in_msgs") long inMessages,
            @JsonProperty("in_bytes") long inBytes,
            @JsonProperty("out_msgs") long outMessages,
            @JsonProperty("out_bytes") long outBytes) {

        public String user() {
            return orEmpty(authorizedUser);
        }

        public String sdk() {
            return (orEmpty(lang) + " " + orEmpty(version)).strip();
        }

        public String address() {
            return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port;
        }

        ConnectionsView.Row toRow(int node, String internalUser, ConnectionsView.@Nullable Traffic rates) {
            return new ConnectionsView.Row(
                    node,
                    cid,
                    user(),
                    orEmpty(name),
                    sdk(),
                    address(),
                    internalUser.equals(authorizedUser),
                    start.toEpochMilli(),
                    subscriptions,
                    pendingBytes,
                    rates,
                    orEmpty(type));
        }

        private static String orEmpty(@Nullable String text) {
            return Objects.requireNonNullElse(text, "");
        }
    }
}
