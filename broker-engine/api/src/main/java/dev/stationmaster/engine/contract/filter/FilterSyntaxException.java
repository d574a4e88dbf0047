package dev.stationmaster.engine.contract.filter;

/// What was typed is no filter. The message says what would be one there.
public final class FilterSyntaxException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String reason;
    private final int from;
    private final int to;

    /// @param from first sign that is wrong
    /// @param to behind the last one
    FilterSyntaxException(int from, int to, String message) {
        super(message);
        this.reason = message;
        this.from = from;
        this.to = to;
    }

    /// What is wrong, or what was expected there.
    public String reason() {
        return reason;
    }

    public int from() {
        return from;
    }

    public int to() {
        return to;
    }
}
