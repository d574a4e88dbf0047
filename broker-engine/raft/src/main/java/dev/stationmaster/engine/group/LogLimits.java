package dev.stationmaster.engine.group;

/// How much log a group writes between checkpoints, and how much it keeps for followers.
///
/// @param checkpointBytes a checkpoint begins after this much log
/// @param retentionBytes the most log that is kept for an absent follower, which needs a snapshot beyond that
public record LogLimits(long checkpointBytes, long retentionBytes) {
    public static final LogLimits DEFAULT = new LogLimits(64L << 20, 256L << 20);
}
