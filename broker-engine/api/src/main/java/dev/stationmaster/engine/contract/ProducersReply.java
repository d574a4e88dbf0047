package dev.stationmaster.engine.contract;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// Answers a [ProducersRequest].
///
/// @param producers that stored something or had something rejected, as far as the nodes of now know
/// @param missing nodes that did not answer
public record ProducersReply(List<Producer> producers, List<Integer> missing) {

    /// @param name that the messages say, or the client's own; `""` when it has none
    /// @param lang of the client, `""` when it did not say
    /// @param connections that are open and published in the last minute
    /// @param perSecond messages stored, over the last seconds, by the partition's number
    /// @param lastMillis when it published last
    /// @param rejectedPerSecond messages rejected by the schema; null from nodes of earlier releases
    /// @param lastRejectedMillis null if none was rejected
    public record Producer(
            String name,
            String lang,
            int connections,
            Map<Integer, Double> perSecond,
            long lastMillis,
            @Nullable Double rejectedPerSecond,
            @Nullable Long lastRejectedMillis) {
        public Producer {
            perSecond = Map.copyOf(perSecond);
        }

        public Producer(String name, String lang, int connections, Map<Integer, Double> perSecond, long lastMillis) {
            this(name, lang, connections, perSecond, lastMillis, null, null);
        }

        /// The same producer at two nodes.
        public Producer and(Producer other) {
            Map<Integer, Double> sum = new TreeMap<>(perSecond);
            other.perSecond.forEach((partition, rate) -> sum.merge(partition, rate, Double::sum));
            return new Producer(
                    name,
                    lang.isEmpty() ? other.lang : lang,
                    connections + other.connections,
                    sum,
                    Math.max(lastMillis, other.lastMillis),
                    merge(rejectedPerSecond, other.rejectedPerSecond, Double::sum),
                    merge(lastRejectedMillis, other.lastRejectedMillis, Math::max));
        }

        private static <T> @Nullable T merge(@Nullable T one, @Nullable T other, BinaryOperator<T> both) {
            return one == null ? other : other == null ? one : both.apply(one, other);
        }
    }

    public ProducersReply {
        producers = List.copyOf(producers);
        missing = List.copyOf(missing);
    }
}
