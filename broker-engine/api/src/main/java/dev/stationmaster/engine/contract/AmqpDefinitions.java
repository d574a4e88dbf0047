package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The AMQP exchanges, queues and bindings that outlive their clients. A field that is null gets its default.
///
/// @param ownedStations for each queue that has created its station, the name of that station
public record AmqpDefinitions(
        List<ExchangeDefinition> exchanges,
        List<QueueDefinition> queues,
        List<BindingDefinition> bindings,
        Map<String, String> ownedStations) {
    public static final AmqpDefinitions NONE = new AmqpDefinitions(List.of(), List.of(), List.of(), Map.of());

    /// @param type `direct` (the default), `fanout`, `topic` or `headers`
    /// @param durable true by default
    public record ExchangeDefinition(
            @Nullable String name,
            @Nullable String type,
            @Nullable Boolean durable,
            @Nullable Boolean autoDelete,
            @Nullable Boolean internal) {}

    /// @param durable true by default
    /// @param sharesStation true if the queue reads a station that exists without it
    /// @param arguments such as `x-max-length`
    public record QueueDefinition(
            @Nullable String name,
            @Nullable Boolean durable,
            @Nullable Boolean sharesStation,
            @Nullable Map<String, Object> arguments) {}

    /// Leads from `exchange` to either `queue` or `toExchange`.
    ///
    /// @param arguments strings, integers and booleans; any other AMQP value is `{"base64": its encoding}`
    /// @param user whose role limits the topics that are copied from other protocols; root by default
    public record BindingDefinition(
            @Nullable String exchange,
            @Nullable String queue,
            @Nullable String toExchange,
            @Nullable String key,
            @Nullable Map<String, Object> arguments,
            @Nullable String user) {}
}
