package dev.stationmaster.engine.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The AMQP exchanges of all virtual hosts, except the default ones, and the routes between them and stations.
///
/// @param truncated whether there are more links
public record ExchangeLinks(List<LinkedExchange> exchanges, List<Link> links, boolean truncated) {
    /// Takes an empty object. Any node responds for the whole cluster.
    public static final String SUBJECT = "$SM.API.AMQP.LINKS";

    public static final ExchangeLinks NONE = new ExchangeLinks(List.of(), List.of(), false);

    /// @param key identifies it among all virtual hosts
    /// @param roleName by which roles name it
    public record LinkedExchange(String key, String vhost, String name, String roleName) {}

    /// Each end is an exchange's key or a station.
    ///
    /// @param deadLetters whether it carries the dead letters of a station; otherwise it begins at an exchange
    /// @param perSecond null if unknown
    public record Link(
            String from,
            String to,
            boolean deadLetters,
            boolean toExchange,
            @Nullable Double perSecond) {}
}
