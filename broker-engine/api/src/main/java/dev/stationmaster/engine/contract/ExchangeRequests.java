package dev.stationmaster.engine.contract;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The JSON requests by which the gateway inspects AMQP exchanges and sends to them. Any node responds for the whole
/// cluster. A response to a failed request has the field `error`, and `replyCode` if AMQP refused it.
public final class ExchangeRequests {
    /// Takes a [Query] and returns an [ExchangeGraph].
    public static final String GRAPH = "$SM.API.AMQP.GRAPH";

    /// Takes a [Publish], stores nothing and returns an [ExchangeRoute].
    public static final String ROUTE = "$SM.API.AMQP.ROUTE";

    /// Takes a [Publish] and returns an [ExchangeRoute].
    public static final String SEND = "$SM.API.AMQP.SEND";

    /// Returns [Drops].
    public static final String DROPS = "$SM.API.AMQP.DROPS";

    /// Selects a part of a virtual host.
    ///
    /// @param user whose rights apply
    /// @param exchange if not null, only this one with the edges from and to it
    /// @param filter words that must all occur in an edge's names or keys
    /// @param limit of the exchanges, and of the edges from them
    public record Query(String user, String vhost, @Nullable String exchange, String filter, int limit) {}

    /// @param user whose rights apply
    public record Publish(String user, ExchangeMessage message) {}

    /// The exchanges that dropped an unroutable message within the last [#WINDOW].
    public record Drops(List<Drop> exchanges, List<Integer> silentNodes) {
        public static final Duration WINDOW = Duration.ofHours(1);
    }

    /// The drops of one exchange since the last pause of a whole [Drops#WINDOW].
    ///
    /// @param roleName by which roles name the exchange
    /// @param keyRoleName by which roles name the queue in the routing key; `roleName` if the key names none
    /// @param routingKey of the latest
    public record Drop(
            String vhost,
            String exchange,
            String roleName,
            String keyRoleName,
            long count,
            long firstMillis,
            long lastMillis,
            String routingKey) {}

    private ExchangeRequests() {}
}
