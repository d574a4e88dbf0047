package dev.stationmaster.desktop.feature.station;

import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.ResentHeaders;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Splits the headers of a stored message into those that the user edits in Resend, and the broker's own.
final class EditableHeaders {
    private static final String INTERNAL_PREFIX = "sm-";

    private final Map<String, String> shown = new LinkedHashMap<>();
    private final Map<String, String> internal = new LinkedHashMap<>();
    private final Map<String, String> amqpOnly;
    private final Set<String> withoutCopy = new HashSet<>();

    EditableHeaders(Map<String, String> stored) {
        stored.forEach((name, value) -> (name.startsWith(INTERNAL_PREFIX) ? internal : shown).put(name, value));
        amqpOnly = ResentHeaders.uncopied(stored.getOrDefault(AmqpProperties.HEADER, ""));
        withoutCopy.addAll(amqpOnly.keySet());
        withoutCopy.removeAll(stored.keySet());
        shown.putAll(amqpOnly);
    }

    /// Includes the AMQP headers that are not text.
    Map<String, String> shown() {
        return shown;
    }

    /// The headers of the request, as [ResentHeaders#reconcile] reads them.
    Map<String, String> toSend(Map<String, String> edited) {
        Map<String, String> headers = new LinkedHashMap<>(edited);
        amqpOnly.keySet().forEach(name -> headers.putIfAbsent(name, ""));
        withoutCopy.forEach(name -> headers.remove(name, amqpOnly.get(name)));
        internal.forEach(headers::putIfAbsent);
        return headers;
    }
}
