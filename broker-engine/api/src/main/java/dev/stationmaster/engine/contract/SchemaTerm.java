package dev.stationmaster.engine.contract;

/// The time for which a version of a schema was in force on a station. Stored times never fall within a partition, so
/// it stands for one range of sequences in each.
///
/// @param kind `protobuf`, `json`, `graphql` or `avro`; `""`, and `version` 0, until brokers have their copy of it
/// @param textHash [String#hashCode] of its text: a schema may be removed, and another made under its name
/// @param fromNanos group time, inclusive
/// @param untilNanos exclusive; [#OPEN] while it is in force
public record SchemaTerm(String schema, String kind, int version, int textHash, long fromNanos, long untilNanos) {
    public static final long OPEN = Long.MAX_VALUE;

    public boolean covers(long storedNanos) {
        return storedNanos >= fromNanos && storedNanos < untilNanos;
    }
}
