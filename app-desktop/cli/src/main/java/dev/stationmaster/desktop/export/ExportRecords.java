package dev.stationmaster.desktop.export;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.gateway.contract.MessagesView.Header;
import dev.stationmaster.gateway.contract.ReplayUpload.Content;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads the records of [ImportFormat#EXPORT]: messages as JSON or CSV, and dead letters. The methods throw
/// [InvalidInputException] for one that is not valid.
final class ExportRecords {
    private ExportRecords() {}

    static Content ofJson(JsonNode json) {
        JsonNode letter = json.path("letter");
        JsonNode message = letter.isObject() ? letter : json;
        if (message.path("truncated").asBoolean(false)) {
            throw new InvalidInputException("its payload is truncated");
        }
        List<Header> headers = headers(json.path("headers"));
        if (letter.isObject()) {
            String subject = headers.stream()
                    .filter(header -> ResentCopies.SUBJECT_HEADER.equals(header.name()))
                    .map(Header::value)
                    .findFirst()
                    .orElse(null);
            return new Content(partition(letter), subject, headers, null, string(letter, "payload"));
        }
        return new Content(
                partition(json), string(json, "subject"), headers, scalar(json, "text"), string(json, "payload"));
    }

    static Content ofRow(Map<String, String> cells) {
        String headers = cells.getOrDefault("headers", "");
        String payload = cells.getOrDefault("payload", "");
        String text = cells.getOrDefault("text", "");
        if (text.isEmpty() && payload.isEmpty() && cells.containsKey("text") != cells.containsKey("payload")) {
            throw new InvalidInputException("its content is empty, and the file has no column '"
                    + (cells.containsKey("text") ? "payload" : "text") + "'; add that column");
        }
        if (payload.startsWith(" ")) {
            throw new InvalidInputException("its cell 'payload' begins with a space; remove those after separators");
        }
        return new Content(
                partition(cells.getOrDefault("partition", "")),
                cells.get("subject"),
                headers.isBlank() ? List.of() : headers(JsonValues.parse(headers, "its cell 'headers'")),
                text.isEmpty() && !payload.isEmpty() ? null : text,
                payload.isEmpty() ? null : payload);
    }

    static @Nullable Integer partition(JsonNode json) {
        JsonNode value = json.path("partition");
        return json.hasNonNull("partition") ? partition(value.isString() ? value.asString() : value.toString()) : null;
    }

    /// Tools for tables write a whole number as `1.0`.
    private static @Nullable Integer partition(String text) {
        if (text.isEmpty()) {
            return null;
        }
        if (!text.matches("\\d{1,9}([.,]0)?")) {
            throw new InvalidInputException(
                    "its partition '" + ImportSummary.shortened(text) + "' is not a whole number from 0");
        }
        return Integer.valueOf(text.replaceFirst("[.,].*", ""));
    }

    private static List<Header> headers(JsonNode list) {
        if (list.isMissingNode() || list.isNull()) {
            return List.of();
        }
        if (!list.isArray()) {
            throw new InvalidInputException("its headers are not a JSON array");
        }
        return list.valueStream().map(ExportRecords::header).toList();
    }

    private static Header header(JsonNode json) {
        String name = scalar(json, "name");
        String value = scalar(json, "value");
        if (name == null || value == null) {
            throw new InvalidInputException("a header lacks its 'name' or 'value'");
        }
        return new Header(name, value, string(json, "nameBase64"), string(json, "valueBase64"));
    }

    /// A string, or a value that has only one spelling.
    private static @Nullable String scalar(JsonNode json, String field) {
        JsonNode value = json.path(field);
        return value.isIntegralNumber() || value.isBoolean() ? value.asString() : string(json, field);
    }

    /// Null if the field is absent or null.
    static @Nullable String string(JsonNode json, String field) {
        if (json.hasNonNull(field) && !json.get(field).isString()) {
            throw new InvalidInputException("its field '" + field + "' is not a string");
        }
        return json.hasNonNull(field) ? json.get(field).asString() : null;
    }
}
