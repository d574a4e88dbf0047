package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// A message as [RoundTripPropertyTest] compares it. Names, values and the payload are bytes, held as strings with one
/// character for each byte so that they compare by value.
///
/// @param headers only those of the test, sorted by name; the values of one name stay in order
record ProbeMessage(List<Map.Entry<String, String>> headers, String payload) {
    /// Distinguishes the test's headers from those that the product and HTTP add.
    static final String PREFIX = "X-Probe-";

    ProbeMessage {
        headers = headers.stream()
                .filter(header -> header.getKey().startsWith(PREFIX))
                .sorted(Comparator.comparing(Map.Entry::getKey))
                .toList();
    }

    /// From JSON in which headers are an object, or a list of names and values with their exact bytes where needed.
    static ProbeMessage of(JsonNode headers, String payload) {
        if (headers.isObject()) {
            return new ProbeMessage(
                    headers.propertyStream()
                            .map(header -> Map.entry(
                                    utf8(header.getKey()),
                                    utf8(header.getValue().asString())))
                            .toList(),
                    payload);
        }
        return new ProbeMessage(
                headers.valueStream()
                        .map(header -> Map.entry(exact(header, "name"), exact(header, "value")))
                        .toList(),
                payload);
    }

    private static String exact(JsonNode header, String field) {
        return header.has(field + "Base64")
                ? fromBase64(header.get(field + "Base64"))
                : utf8(header.get(field).asString());
    }

    /// What remains where headers are a JSON object: the first value of each name, and U+FFFD for invalid UTF-8.
    /// Decoders
    /// differ in how many they put for one invalid sequence.
    ProbeMessage withHeadersAsText() {
        Set<String> seen = new HashSet<>();
        return new ProbeMessage(
                headers.stream()
                        .filter(header -> seen.add(header.getKey()))
                        .map(header -> Map.entry(replaced(header.getKey()), replaced(header.getValue())))
                        .toList(),
                payload);
    }

    private static String replaced(String bytes) {
        return utf8(text(bytes).replaceAll("\uFFFD+", "\uFFFD"));
    }

    byte[] payloadBytes() {
        return payload.getBytes(ISO_8859_1);
    }

    static String utf8(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    static String text(String bytes) {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    static String fromBase64(JsonNode base64) {
        return new String(Base64.getDecoder().decode(base64.asString("")), ISO_8859_1);
    }
}
