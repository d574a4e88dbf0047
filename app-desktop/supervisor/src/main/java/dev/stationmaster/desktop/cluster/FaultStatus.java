package dev.stationmaster.desktop.cluster;

/// The supervisor's reply to each request of a drill. Times are milliseconds since 1970, or 0 for not yet.
///
/// @param station the name for the drill's temporary station, which also identifies the drill
/// @param undoneAtMillis when the undo began
/// @param isRestored whether the undo has finished
/// @param earlyEnd why the fault was undone before its time, `""` if it was not
/// @param error why the fault or its undo failed, `""` if neither did
public record FaultStatus(
        boolean ok,
        String station,
        long injectedAtMillis,
        long undoneAtMillis,
        boolean isRestored,
        String earlyEnd,
        String error) {}
