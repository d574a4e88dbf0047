package dev.stationmaster.engine.replication;

/// Why an open replica of a log is not fit to lead.
///
/// @param text a predicate for "the replica", such as "has waited 3 s for its disk"
public record LogProblem(Kind kind, String text) {
    public enum Kind {
        /// A write or an fsync does not return.
        STALLED,
        /// The replica may have lost entries that it acknowledged, and does not vote.
        RECOVERING,
        /// A log file fails its checksums, and is not repaired or purged yet.
        DAMAGED
    }
}
