package dev.stationmaster.engine.partition;

/// A [MessageReader] is reading in the background, and its owner must ask again when it is resumed. This is control
/// flow, so it has no stack trace.
public final class ReadPendingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ReadPendingException() {
        super("the message is being read in the background", null, false, false);
    }
}
