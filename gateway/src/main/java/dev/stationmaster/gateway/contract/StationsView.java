package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.QueueName;
import dev.stationmaster.engine.contract.StationsReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/stations?after=…&limit=…`: a page of stations by name, 1000 at most.
///
/// @param missing partitions that did not answer; their rows have null figures
/// @param next pass it as `after` for the next page; null at the end
public record StationsView(
        List<Row> stations,
        long ageMillis,
        List<String> missing,
        @Nullable String next) {

    /// Whether a row's name is that of a stream which a NATS client made: `stream:` and its own name.
    public static boolean isStream(String name) {
        return StationsReply.isStream(name);
    }

    /// @param groups number of consumer groups
    /// @param maxLag largest lag of a group; lag = undelivered + ack pending over all partitions
    /// @param maxLagGroup group with that lag, `""` when there is no group
    /// @param lagTrend 1 rising, 0 steady, -1 falling, over the last minute
    /// @param retention in words, such as `kept 1 h`
    /// @param schema `""` for none
    /// @param sync `always` or `interval`
    /// @param queue null unless the station is an AMQP queue
    public record Row(
            String name,
            int partitions,
            int replicas,
            @Nullable Long messages,
            @Nullable Long bytes,
            @Nullable Double inPerSecond,
            @Nullable Double outPerSecond,
            @Nullable Integer groups,
            @Nullable Long maxLag,
            String maxLagGroup,
            int lagTrend,
            @Nullable Long deadLetters,
            String retention,
            String schema,
            String sync,
            long createdAtMillis,
            List<String> tags,
            @Nullable QueueName queue) {
        /// Without `queue`.
        public Row(
                String name,
                int partitions,
                int replicas,
                @Nullable Long messages,
                @Nullable Long bytes,
                @Nullable Double inPerSecond,
                @Nullable Double outPerSecond,
                @Nullable Integer groups,
                @Nullable Long maxLag,
                String maxLagGroup,
                int lagTrend,
                @Nullable Long deadLetters,
                String retention,
                String schema,
                String sync,
                long createdAtMillis,
                List<String> tags) {
            this(
                    name,
                    partitions,
                    replicas,
                    messages,
                    bytes,
                    inPerSecond,
                    outPerSecond,
                    groups,
                    maxLag,
                    maxLagGroup,
                    lagTrend,
                    deadLetters,
                    retention,
                    schema,
                    sync,
                    createdAtMillis,
                    tags,
                    null);
        }

        public static Builder builder() {
            return new Builder();
        }

        public Builder toBuilder() {
            return builder()
                    .name(name)
                    .partitions(partitions)
                    .replicas(replicas)
                    .messages(messages)
                    .bytes(bytes)
                    .inPerSecond(inPerSecond)
                    .outPerSecond(outPerSecond)
                    .groups(groups)
                    .maxLag(maxLag)
                    .maxLagGroup(maxLagGroup)
                    .lagTrend(lagTrend)
                    .deadLetters(deadLetters)
                    .retention(retention)
                    .schema(schema)
                    .sync(sync)
                    .createdAtMillis(createdAtMillis)
                    .tags(tags)
                    .queue(queue);
        }

        /// Builds a value of [Row].
        public static final class Builder {
            private String name = "";
            private int partitions;
            private int replicas;
            private @Nullable Long messages;
            private @Nullable Long bytes;
            private @Nullable Double inPerSecond;
            private @Nullable Double outPerSecond;
            private @Nullable Integer groups;
            private @Nullable Long maxLag;
            private String maxLagGroup = "";
            private int lagTrend;
            private @Nullable Long deadLetters;
            private String retention = "";
            private String schema = "";
            private String sync = "";
            private long createdAtMillis;
            private List<String> tags = List.of();
            private @Nullable QueueName queue;

            private Builder() {}

            public Builder name(String value) {
                name = value;
                return this;
            }

            public Builder partitions(int value) {
                partitions = value;
                return this;
            }

            public Builder replicas(int value) {
                replicas = value;
                return this;
            }

            public Builder messages(@Nullable Long value) {
                messages = value;
                return this;
            }

            public Builder bytes(@Nullable Long value) {
                bytes = value;
                return this;
            }

            public Builder inPerSecond(@Nullable Double value) {
                inPerSecond = value;
                return this;
            }

            public Builder outPerSecond(@Nullable Double value) {
                outPerSecond = value;
                return this;
            }

            public Builder groups(@Nullable Integer value) {
                groups = value;
                return this;
            }

            public Builder maxLag(@Nullable Long value) {
                maxLag = value;
                return this;
            }

            public Builder maxLagGroup(String value) {
                maxLagGroup = value;
                return this;
            }

            public Builder lagTrend(int value) {
                lagTrend = value;
                return this;
            }

            public Builder deadLetters(@Nullable Long value) {
                deadLetters = value;
                return this;
            }

            public Builder retention(String value) {
                retention = value;
                return this;
            }

            public Builder schema(String value) {
                schema = value;
                return this;
            }

            public Builder sync(String value) {
                sync = value;
                return this;
            }

            public Builder createdAtMillis(long value) {
                createdAtMillis = value;
                return this;
            }

            public Builder tags(List<String> value) {
                tags = value;
                return this;
            }

            public Builder queue(@Nullable QueueName value) {
                queue = value;
                return this;
            }

            public Row build() {
                return new Row(
                        name,
                        partitions,
                        replicas,
                        messages,
                        bytes,
                        inPerSecond,
                        outPerSecond,
                        groups,
                        maxLag,
                        maxLagGroup,
                        lagTrend,
                        deadLetters,
                        retention,
                        schema,
                        sync,
                        createdAtMillis,
                        tags,
                        queue);
            }
        }
    }

    public StationsView {
        stations = List.copyOf(stations);
        missing = List.copyOf(missing);
    }

    /// All pages as one, however many calls that takes.
    ///
    /// @param page asks for the page behind a name, `""` for the first one
    public static StationsView all(Function<String, StationsView> page) {
        StationsView last = page.apply("");
        List<Row> rows = new ArrayList<>(last.stations);
        while (last.next != null) {
            last = page.apply(last.next);
            rows.addAll(last.stations);
        }
        return new StationsView(rows, last.ageMillis, last.missing, null);
    }
}
