package dev.stationmaster.engine.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The JSON requests by which the gateway and the supervisor read and change the AMQP topology. Every node serves them,
/// even if AMQP is disabled. A response to a failed request has only the field `error`.
public final class AmqpRequests {
    /// Returns the [Stations] of exclusive and auto-delete queues.
    public static final String TEMPORARY = "$SM.API.AMQP.TEMPORARY";

    /// Returns [AmqpDefinitions].
    public static final String EXPORT = "$SM.API.AMQP.EXPORT";

    /// Takes a [Declaration] and returns [Declared].
    public static final String DECLARE = "$SM.API.AMQP.DECLARE";

    /// Takes a [RolePrefixRequest] and returns a [RolePrefix].
    public static final String ROLE_PREFIX = "$SM.API.AMQP.ROLE_PREFIX";

    public record RolePrefixRequest(String vhost) {}

    /// @param prefix of a virtual host's names in role patterns; empty for the default one
    /// @param reserved the beginning of every other prefix
    public record RolePrefix(String prefix, String reserved) {}

    /// Takes restored [Stations], which have new IDs, and returns them to the queues that had created them.
    public static final String ADOPT = "$SM.API.AMQP.ADOPT";

    public record Stations(List<String> stations) {
        public Stations(@Nullable List<String> stations) {
            this.stations = stations == null ? List.of() : List.copyOf(stations);
        }
    }

    /// Has one of the three definitions.
    ///
    /// @param adoptsStation whether the queue becomes the owner of its existing station
    public record Declaration(
            AmqpDefinitions.@Nullable ExchangeDefinition exchange,
            AmqpDefinitions.@Nullable QueueDefinition queue,
            AmqpDefinitions.@Nullable BindingDefinition binding,
            boolean adoptsStation,
            boolean dryRun) {}

    /// @param existed whether an equivalent one was there; one that differs is an error
    /// @param station of a queue, otherwise `""`
    /// @param missing the ends of a binding that prevent it by not existing: `exchange NAME`, `queue NAME`
    public record Declared(boolean existed, String station, List<String> missing) {}

    private AmqpRequests() {}
}
