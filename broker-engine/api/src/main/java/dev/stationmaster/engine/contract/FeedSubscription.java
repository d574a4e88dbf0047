package dev.stationmaster.engine.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;

/// One connection's subscription to a key of the management feed. A node lists those of the whole cluster, as a JSON
/// array on [#LIST_SUBJECT], four times a second while there are any and once when the last one ends.
///
/// Each feed connection has subjects of its own under [#ROOT], which no other client can subscribe or publish to. That
/// is how two users receive different snapshots on the same subject.
///
/// @param connection a random token that identifies the connection
/// @param key such as `station_overview_data.orders.1`
/// @param server the last token of the client's subject
public record FeedSubscription(String user, String connection, String key, String server) {
    /// Only the product's own connections can subscribe to a subject with this first character.
    public static final String LIST_SUBJECT = "\u0001gateway.feed";

    /// Clients register a key by a request on this prefix.
    public static final String REGISTER_PREFIX = "$memphis_ws_subs.";

    /// Clients receive snapshots on this prefix, followed by the key and a server name.
    public static final String SNAPSHOT_PREFIX = "$memphis_ws_pubs.";

    /// The first token of all subjects of feed connections.
    public static final String ROOT = "\u0001feed";

    /// What precedes each subject of a connection in the router.
    public static String prefix(String user, String connection) {
        return ROOT + "." + HexFormat.of().formatHex(user.getBytes(UTF_8)) + "." + connection + ".";
    }

    /// Where the gateway publishes a snapshot for this subscription.
    public String subject() {
        return prefix(user, connection) + SNAPSHOT_PREFIX + key + "." + server;
    }
}
