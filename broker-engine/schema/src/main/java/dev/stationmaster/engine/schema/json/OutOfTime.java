package dev.stationmaster.engine.schema.json;

/// A look at a message has taken too long.
final class OutOfTime extends RuntimeException {
    private static final long serialVersionUID = 1;

    OutOfTime() {
        super("validation limit exceeded", null, false, false);
    }
}
