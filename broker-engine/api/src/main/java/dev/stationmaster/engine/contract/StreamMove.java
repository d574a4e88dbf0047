package dev.stationmaster.engine.contract;

/// The move of one stream from one Raft group to another, planned or in progress.
///
/// @param station name of the station that the stream is a partition of, `""` for a plain stream
/// @param partition number from 1, 0 for a plain stream
/// @param from name of the source group, such as `r1-2`
/// @param to name of the target group
/// @param state [#PLANNED], [#WAITING], [#COPYING] or [#FINISHING]
/// @param bytesTotal size of the stream, which changes with traffic; -1 if unknown
/// @param problem why the move makes no progress, `""` if it does
public record StreamMove(
        String stream,
        String station,
        int partition,
        String from,
        String to,
        int replicasFrom,
        int replicasTo,
        String state,
        long bytesCopied,
        long bytesTotal,
        String problem) {
    /// The result of a dry run: nothing was started.
    public static final String PLANNED = "planned";

    /// Started, and queued behind other moves.
    public static final String WAITING = "waiting";

    public static final String COPYING = "copying";

    /// The target serves the stream; the source has yet to delete its files.
    public static final String FINISHING = "finishing";

    /// Abandoned because of its `problem`; the stream stays in the source group. Listed only on request.
    public static final String FAILED = "failed";
}
