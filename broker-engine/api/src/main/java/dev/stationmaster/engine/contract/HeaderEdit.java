package dev.stationmaster.engine.contract;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Sets or removes a header of a message that is resent.
///
/// @param json the new value; null to remove the header. Only an AMQP message keeps a type other than text.
public record HeaderEdit(String name, @Nullable String json) {
    /// @throws IllegalArgumentException if the name or the value is not allowed in a header
    public HeaderEdit {
        if (!ResentHeaders.isName(name)) {
            throw new IllegalArgumentException(
                    "header name '" + name + "' must be printable ASCII without spaces and colons");
        }
        if (ResentHeaders.isInternal(name)) {
            throw new IllegalArgumentException("header " + name + " is interpreted by the broker and cannot be edited");
        }
        if (json != null && value(json) instanceof String text && !AmqpProperties.isPlain(text)) {
            throw new IllegalArgumentException(
                    "header " + name + " must not have control characters or surrounding spaces");
        }
    }

    @Nullable
    Object value() {
        return value(Objects.requireNonNull(json));
    }

    private static @Nullable Object value(String json) {
        return JsonMapper.shared().readValue(json, Object.class);
    }
}
