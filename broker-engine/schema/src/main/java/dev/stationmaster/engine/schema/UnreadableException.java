package dev.stationmaster.engine.schema;

import java.util.Optional;
/// A payload is no message of a schema.

public final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1;

    private final int position;

    /// @param position of the byte at which it could not be read on; -1 when that is not known
    public UnreadableException(String text, int position) {
        super(text);
        this.position = position;
    }

    public int position() {
        return position;
    }

    /// @param violation from [dev.stationmaster.engine.input.TokenLimit]
    public static void checkTokens(Optional<String> violation) throws UnreadableException {
        if (violation.isPresent()) {
            throw new UnreadableException("the message " + violation.get(), -1);
        }
    }
}
