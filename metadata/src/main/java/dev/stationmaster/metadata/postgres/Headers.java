package dev.stationmaster.metadata.postgres;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Message headers as JSON text, without loss. Everything but printable ASCII is escaped: a `json` column, unlike
/// `text` and `jsonb`, accepts an escaped NUL or unpaired surrogate. Queries must not parse the column for that reason.
final class Headers {
    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                    // The names are users' data: as long as a message, and not worth caching.
                    .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNameLength(Integer.MAX_VALUE)
                            .build())
                    .build())
            .build();

    /// Jackson does not read an unpaired surrogate in a property name, so such a name is stored as this prefix and its
    /// UTF-16 code units in hex. Earlier releases never stored a NUL.
    private static final String ENCODED_NAME = "\0";

    private Headers() {}

    static String toJson(Map<String, List<String>> headers) {
        Map<String, List<String>> stored = new LinkedHashMap<>();
        headers.forEach((name, values) -> stored.put(encodeName(name), values));
        return JSON.writeValueAsString(stored);
    }

    private static String encodeName(String name) {
        if (!name.startsWith(ENCODED_NAME)
                && StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
            return name;
        }
        ByteBuffer chars = ByteBuffer.allocate(Character.BYTES * name.length());
        chars.asCharBuffer().put(name);
        return ENCODED_NAME + HexFormat.of().formatHex(chars.array());
    }

    private static String decodeName(String stored) {
        return stored.startsWith(ENCODED_NAME)
                ? ByteBuffer.wrap(HexFormat.of().parseHex(stored, ENCODED_NAME.length(), stored.length()))
                        .asCharBuffer()
                        .toString()
                : stored;
    }

    /// In the order that they were written in. Rows of older builds have one text for each name.
    static Map<String, List<String>> fromJson(String json) {
        Map<String, List<String>> headers = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> header : JSON.readTree(json).properties()) {
            List<String> values = new ArrayList<>();
            if (header.getValue().isArray()) {
                header.getValue().forEach(value -> values.add(value.asString()));
            } else {
                values.add(header.getValue().asString());
            }
            headers.put(decodeName(header.getKey()), Collections.unmodifiableList(values));
        }
        return Collections.unmodifiableMap(headers);
    }
}
