package dev.stationmaster.engine.contract.filter;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One value of a message's field.
///
/// @param text a string without its escapes; anything else as the message has it
record Value(Type type, String text) {
    static final Value NULL = new Value(Type.NULL, "null");
    static final Value OBJECT = new Value(Type.CONTAINER, "{…}");
    static final Value EMPTY_ARRAY = new Value(Type.CONTAINER, "[]");

    enum Type {
        /// Also `true` and `false`, and numbers that are stored as text.
        TEXT,
        NUMBER,
        NULL,
        /// It exists, and equals nothing.
        CONTAINER
    }

    static Value of(String text) {
        return new Value(Type.TEXT, text);
    }

    static Value of(long number) {
        return new Value(Type.NUMBER, Long.toString(number));
    }

    static Value ofJson(@Nullable Object json) {
        return switch (json) {
            case null -> NULL;
            case Map<?, ?> _ -> OBJECT;
            case List<?> _ -> EMPTY_ARRAY;
            case Number number when Double.isFinite(number.doubleValue()) -> new Value(Type.NUMBER, number.toString());
            default -> of(json.toString());
        };
    }

    /// Whether it can be ordered and searched.
    boolean hasContent() {
        return type == Type.TEXT || type == Type.NUMBER;
    }
}
