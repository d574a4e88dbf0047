package dev.stationmaster.gateway.connection;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.stationmaster.gateway.contract.ConnectionRoles;
import dev.stationmaster.gateway.contract.ConnectionsView;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A node's `/connz` page.
///
/// @param now by the node's clock
public record Connz(@JsonProperty("server_id") String serverId, Instant now, List<Client> connections) {

    public record Subscribed(String subject, @Nullable String qgroup) {}

    /// The counters start at zero when the client connects.
    ///
    /// @param connectionId null from a node of an earlier release, as are `producers`
    /// @param subscriptionDetails null unless they were requested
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
            @JsonProperty("out_bytes") long outBytes,
            @JsonProperty("connection_id") @Nullable String connectionId,
            @Nullable List<ConnectionRoles.Producer> producers,

            @JsonProperty("subscriptions_list_detail") @Nullable
            List<Subscribed> subscriptionDetails,

            @Nullable String vhost) {

        /// As a node of an earlier release reports it.
        public Client(
                long cid,
                @Nullable String type,
                @Nullable String authorizedUser,
                @Nullable String name,
                @Nullable String lang,
                @Nullable String version,
                String ip,
                int port,
                Instant start,
                int subscriptions,
                long pendingBytes,
                long inMessages,
                long inBytes,
                long outMessages,
                long outBytes) {
            this(
                    cid,
                    type,
                    authorizedUser,
                    name,
                    lang,
                    version,
                    ip,
                    port,
                    start,
                    subscriptions,
                    pendingBytes,
                    inMessages,
                    inBytes,
                    outMessages,
                    outBytes,
                    null,
                    null,
                    null,
                    null);
        }

        public String user() {
            return orEmpty(authorizedUser);
        }

        public String sdk() {
            return (orEmpty(lang) + " " + orEmpty(version)).strip();
        }

        public String address() {
            return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port;
        }

        ConnectionsView.Row.Builder toRow(int node, String internalUser, RoleIndex index) {
            return ConnectionsView.Row.builder(node, cid)
                    .user(user())
                    .name(orEmpty(name))
                    .sdk(sdk())
                    .address(address())
                    .internal(internalUser.equals(authorizedUser))
                    .sinceMillis(start.toEpochMilli())
                    .subscriptions(subscriptions)
                    .pendingBytes(pendingBytes)
                    .protocol(orEmpty(type))
                    .vhost(orEmpty(vhost))
                    .roles(index.roles(node, this));
        }

        private static String orEmpty(@Nullable String text) {
            return Objects.requireNonNullElse(text, "");
        }
    }
}
