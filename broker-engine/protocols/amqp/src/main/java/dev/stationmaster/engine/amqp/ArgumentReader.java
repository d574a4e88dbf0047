package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import java.util.List;
import java.util.Optional;

/// Reads the arguments of a queue or a consumer. An invalid one is refused with its name, value and range.
record ArgumentReader(FieldTable table) {
    /// @param kind `queue` or `consumer`
    void refuse(List<String> unsupported, String kind) {
        for (String name : unsupported) {
            if (table.get(name).isPresent()) {
                throw AmqpException.unsupported(kind + " argument '" + name + "'");
            }
        }
    }

    /// -1 if it is absent.
    long number(String name, long min, long max) {
        FieldValue value = table.fields().get(name);
        if (value == null) {
            return -1;
        }
        long number = value.integer().orElse(Long.MIN_VALUE);
        if (number < min || number > max) {
            throw AmqpException.precondition(
                    name + " must be an integer from " + min + " to " + max + ", but is " + value);
        }
        return number;
    }

    boolean flag(String name) {
        FieldValue value = table.fields().get(name);
        if (value != null && !value.isBoolean()) {
            throw AmqpException.precondition(name + " must be a boolean, but is " + value);
        }
        return value != null && value.isTrue();
    }

    /// The first of the values is the default.
    String choice(String name, List<String> values) {
        return table.get(name)
                .map(value -> value.text()
                        .filter(values::contains)
                        .orElseThrow(() -> AmqpException.precondition(
                                name + " must be one of " + String.join(", ", values) + ", but is " + value)))
                .orElse(values.getFirst());
    }

    Optional<String> name(String name) {
        return table.get(name)
                .map(value -> value.text()
                        .filter(WireFormat::isShort)
                        .orElseThrow(() -> AmqpException.precondition(
                                name + " must be a string of up to 255 bytes, but is " + value)));
    }
}
