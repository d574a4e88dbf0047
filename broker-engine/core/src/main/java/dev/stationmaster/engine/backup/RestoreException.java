package dev.stationmaster.engine.backup;

/// A step of a restore failed. The message is meant for the user.
final class RestoreException extends RuntimeException {

    private static final long serialVersionUID = 1;

    RestoreException(String message) {
        super(message);
    }
}
