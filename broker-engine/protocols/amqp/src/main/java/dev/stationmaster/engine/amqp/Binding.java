package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import java.util.Map;
import java.util.Set;

/// Routes messages from an exchange to a queue or another exchange.
///
/// @param arguments normalized
/// @param users not part of its identity
record Binding(
        String source, String destination, boolean isToExchange, String key, FieldTable arguments, RouteUsers users) {
    static final String MATCH = "x-match";
    static final Set<String> MATCH_MODES = Set.of("all", "any", "all-with-x", "any-with-x");

    Binding(String source, String destination, boolean isToExchange, String key, FieldTable arguments, String user) {
        this(source, destination, isToExchange, key, arguments, new RouteUsers(user));
    }

    Binding with(RouteUsers changed) {
        return new Binding(source, destination, isToExchange, key, arguments, changed);
    }

    /// The rule of a headers exchange. An argument without a value only asks for the header to be there.
    boolean matches(FieldTable headers) {
        String mode = arguments.text(MATCH).orElse("all");
        boolean needsAll = mode.startsWith("all");
        for (Map.Entry<String, FieldValue> wanted : arguments.fields().entrySet()) {
            String name = wanted.getKey();
            if (name.equals(MATCH) || (name.startsWith("x-") && !mode.endsWith("-with-x"))) {
                continue;
            }
            FieldValue actual = headers.fields().get(name);
            boolean isMatch = actual != null
                    && (wanted.getValue().isVoid() || wanted.getValue().equals(actual.normalized()));
            if (isMatch != needsAll) {
                return isMatch;
            }
        }
        return needsAll;
    }

    boolean leadsToQueue(String name) {
        return !isToExchange && destination.equals(name);
    }

    boolean touchesExchange(String name) {
        return source.equals(name) || (isToExchange && destination.equals(name));
    }
}
