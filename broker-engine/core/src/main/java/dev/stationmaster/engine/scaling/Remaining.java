package dev.stationmaster.engine.scaling;

/// What a phase still waits for.
///
/// @param count of streams, Raft groups or nodes; -1 if unknown
/// @param detail as a sentence
record Remaining(int count, String detail) {
    static final Remaining NOTHING = new Remaining(0, "");
    static final Remaining UNKNOWN = new Remaining(-1, "");
}
