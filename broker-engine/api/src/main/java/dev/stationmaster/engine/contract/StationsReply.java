package dev.stationmaster.engine.contract;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Answers a [StationsRequest].
///
/// @param stations ascending by name; empty when the one that was asked for does not exist
/// @param next what to ask [StationsRequest#after] for the next page, null when there is none
public record StationsReply(
        List<Station> stations, @Nullable String next) {
    /// The names of streams that are no stations begin with it; a station's name has no colon.
    public static final String STREAM = "stream:";

    /// Starts the names of the streams in which brokers keep MQTT sessions, AMQP bindings and the like.
    public static final String INTERNAL_STREAM = "$SM_";

    /// Whether a NATS client made it, as a stream and not as a station.
    public static boolean isStream(String name) {
        return name.startsWith(STREAM);
    }

    /// Whether it is a stream with the state of a protocol server, by its name in a reply.
    public static boolean isInternal(String name) {
        return name.startsWith(STREAM + INTERNAL_STREAM);
    }

    /// The name as answers have it: clients write those of stations as they like.
    public static String nameOf(String asked) {
        return isStream(asked) ? asked : asked.toLowerCase(Locale.ROOT);
    }

    /// @param internalName the name as streams and subjects have it: `#` for each dot
    /// @param createdAt as ISO 8601 writes it
    /// @param retentionType `message_age_sec`, `messages`, `bytes` or `ack_based`; `""` for a stream without a
    /// limit
    /// @param storage `file` or `memory`
    /// @param dlsStation station that dead letters are copied to, `""` for none
    /// @param schema `""` for none
    /// @param enforced whether brokers refuse messages that do not fit the schema
    /// @param terms of its schemas, the oldest first; told only where this one station was asked for
    public record Station(
            String name,
            String internalName,
            String createdBy,
            String createdAt,
            String retentionType,
            long retentionValue,
            String storage,
            int replicas,
            long idempotencyWindowMs,
            boolean dlsPoison,
            boolean dlsSchemaverse,
            String dlsStation,
            String schema,
            boolean enforced,
            List<Partition> partitions,
            List<SchemaTerm> terms) {

        public Station {
            partitions = List.copyOf(partitions);
            // Older brokers tell none.
            terms = terms == null ? List.of() : List.copyOf(terms);
        }

        public List<Partition> partitionList() {
            return partitions;
        }

        public Instant createdInstant() {
            return Instant.parse(createdAt);
        }
    }

    /// @param streamId a number, as text: it may pass what JavaScript counts exactly
    /// @param group Raft group that holds it
    public record Partition(int partition, String stream, String streamId, String group) {}

    public StationsReply {
        stations = List.copyOf(stations);
    }

    /// @deprecated use [#stations()]
    @Deprecated
    public List<Station> stationList() {
        return stations;
    }
}
