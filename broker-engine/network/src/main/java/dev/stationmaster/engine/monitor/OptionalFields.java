package dev.stationmaster.engine.monitor;

import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// Writes the fields that nats-server omits when they are zero, false or empty.
final class OptionalFields {
    private OptionalFields() {}

    static void put(ObjectNode json, String name, boolean value) {
        if (value) {
            json.put(name, true);
        }
    }

    static void put(ObjectNode json, String name, long value) {
        if (value != 0) {
            json.put(name, value);
        }
    }

    static void put(ObjectNode json, String name, String value) {
        if (!value.isEmpty()) {
            json.put(name, value);
        }
    }

    static void put(ObjectNode json, String name, List<String> values) {
        if (!values.isEmpty()) {
            values.forEach(json.putArray(name)::add);
        }
    }

    static void putRoundTrip(ObjectNode json, long nanos) {
        if (nanos > 0) {
            json.put("rtt", Spans.roundTrip(nanos));
        }
    }
}
