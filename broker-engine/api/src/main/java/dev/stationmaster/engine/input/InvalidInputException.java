package dev.stationmaster.engine.input;

/// A typed value or a file is invalid or exceeds a limit. The message is meant for the user.
public final class InvalidInputException extends IllegalArgumentException {
    public InvalidInputException(String message) {
        super(message);
    }

    public InvalidInputException(String message, Throwable cause) {
        super(message, cause);
    }
}
