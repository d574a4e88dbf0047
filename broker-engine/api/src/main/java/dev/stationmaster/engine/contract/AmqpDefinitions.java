package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The AMQP exchanges, queues and bindings that outlive their clients. A field that is null gets its default.
///
/// @param ownedStations for each queue that has created its station, by [#key], the name of that station
public record AmqpDefinitions(
        List<ExchangeDefinition> exchanges,
        List<QueueDefinition> queues,
        List<BindingDefinition> bindings,
        Map<String, String> ownedStations) {
    public static final AmqpDefinitions NONE = new AmqpDefinitions(List.of(), List.of(), List.of(), Map.of());

    public static final String DEFAULT_VHOST = "/";

    /// Identifies an exchange or a queue across virtual hosts.
    public static String key(@Nullable String vhost, @Nullable String name) {
        return isDefault(vhost) ? String.valueOf(name) : "\0" + vhost + "\0" + name;
    }

    public static boolean isDefault(@Nullable String vhost) {
        return vhost == null || vhost.equals(DEFAULT_VHOST);
    }

    /// @param arguments such as `alternate-exchange`
    /// @param type `direct` (the default), `fanout`, `topic` or `headers`
    /// @param durable true by default
    public record ExchangeDefinition(
            @Nullable String name,
            @Nullable String type,
            @Nullable Boolean durable,
            @Nullable Boolean autoDelete,
            @Nullable Boolean internal,
            @Nullable String vhost,
            @Nullable Map<String, Object> arguments) {
        public ExchangeDefinition(
                @Nullable String name,
                @Nullable String type,
                @Nullable Boolean durable,
                @Nullable Boolean autoDelete,
                @Nullable Boolean internal) {
            this(name, type, durable, autoDelete, internal, null, null);
        }

        public static Builder builder(String name) {
            return new Builder(name);
        }

        public static final class Builder {
            private final String name;
            private @Nullable String type;
            private @Nullable Boolean durable;
            private @Nullable Boolean autoDelete;
            private @Nullable Boolean internal;
            private @Nullable String vhost;
            private @Nullable Map<String, Object> arguments;

            private Builder(String name) {
                this.name = name;
            }

            public Builder type(@Nullable String value) {
                type = value;
                return this;
            }

            public Builder durable(@Nullable Boolean value) {
                durable = value;
                return this;
            }

            public Builder autoDelete(@Nullable Boolean value) {
                autoDelete = value;
                return this;
            }

            public Builder internal(@Nullable Boolean value) {
                internal = value;
                return this;
            }

            public Builder vhost(@Nullable String value) {
                vhost = value;
                return this;
            }

            public Builder arguments(@Nullable Map<String, Object> value) {
                arguments = value;
                return this;
            }

            public ExchangeDefinition build() {
                return new ExchangeDefinition(name, type, durable, autoDelete, internal, vhost, arguments);
            }
        }
    }

    /// @param durable true by default
    /// @param sharesStation true if the queue reads a station that exists without it
    /// @param arguments such as `x-max-length`
    /// @param autoDelete false by default; true needs a durable queue
    public record QueueDefinition(
            @Nullable String name,
            @Nullable Boolean durable,
            @Nullable Boolean sharesStation,
            @Nullable Map<String, Object> arguments,
            @Nullable String vhost,
            @Nullable Boolean autoDelete) {
        public QueueDefinition(
                @Nullable String name,
                @Nullable Boolean durable,
                @Nullable Boolean sharesStation,
                @Nullable Map<String, Object> arguments) {
            this(name, durable, sharesStation, arguments, null, null);
        }

        public static Builder builder(String name) {
            return new Builder(name);
        }

        public static final class Builder {
            private final String name;
            private @Nullable Boolean durable;
            private @Nullable Boolean sharesStation;
            private @Nullable Map<String, Object> arguments;
            private @Nullable String vhost;
            private @Nullable Boolean autoDelete;

            private Builder(String name) {
                this.name = name;
            }

            public Builder durable(@Nullable Boolean value) {
                durable = value;
                return this;
            }

            public Builder sharesStation(@Nullable Boolean value) {
                sharesStation = value;
                return this;
            }

            public Builder arguments(@Nullable Map<String, Object> value) {
                arguments = value;
                return this;
            }

            public Builder vhost(@Nullable String value) {
                vhost = value;
                return this;
            }

            public Builder autoDelete(@Nullable Boolean value) {
                autoDelete = value;
                return this;
            }

            public QueueDefinition build() {
                return new QueueDefinition(name, durable, sharesStation, arguments, vhost, autoDelete);
            }
        }
    }

    /// Leads from `exchange` to either `queue` or `toExchange`.
    ///
    /// @param arguments JSON values; any AMQP value can be written as `{"base64": its encoding}`
    /// @param user whose role limits the topics that are copied from other protocols; root by default
    public record BindingDefinition(
            @Nullable String exchange,
            @Nullable String queue,
            @Nullable String toExchange,
            @Nullable String key,
            @Nullable Map<String, Object> arguments,
            @Nullable String user,
            @Nullable String vhost) {
        public BindingDefinition(
                @Nullable String exchange,
                @Nullable String queue,
                @Nullable String toExchange,
                @Nullable String key,
                @Nullable Map<String, Object> arguments,
                @Nullable String user) {
            this(exchange, queue, toExchange, key, arguments, user, null);
        }

        public static Builder builder(String exchange) {
            return new Builder(exchange);
        }

        public static final class Builder {
            private final String exchange;
            private @Nullable String queue;
            private @Nullable String toExchange;
            private @Nullable String key;
            private @Nullable Map<String, Object> arguments;
            private @Nullable String user;
            private @Nullable String vhost;

            private Builder(String exchange) {
                this.exchange = exchange;
            }

            public Builder queue(@Nullable String value) {
                queue = value;
                return this;
            }

            public Builder toExchange(@Nullable String value) {
                toExchange = value;
                return this;
            }

            public Builder key(@Nullable String value) {
                key = value;
                return this;
            }

            public Builder arguments(@Nullable Map<String, Object> value) {
                arguments = value;
                return this;
            }

            public Builder user(@Nullable String value) {
                user = value;
                return this;
            }

            public Builder vhost(@Nullable String value) {
                vhost = value;
                return this;
            }

            public BindingDefinition build() {
                return new BindingDefinition(exchange, queue, toExchange, key, arguments, user, vhost);
            }
        }
    }
}
