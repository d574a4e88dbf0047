package dev.stationmaster.gateway.http;

import java.io.IOException;

/// The body of a request cannot be had: too large, not what its headers say, or its sender left. The text is
/// for the caller.
public final class BodyException extends IOException {
    private static final long serialVersionUID = 1L;
    private final int status;

    BodyException(int status, String message) {
        super(message);
        this.status = status;
    }

    /// Strangers cause them by the thousand, and nobody reads their stacks.
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }

    public int status() {
        return status;
    }

    public String text() {
        return String.valueOf(getMessage());
    }
}
