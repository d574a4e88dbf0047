package dev.stationmaster.gateway.contract;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A payload as a schema reads it.
///
/// @param schema its name and `version` its number; `""` and 0 for a text that was sent along
/// @param messages that such a text defines, the one that was read first; else empty
/// @param json the fields; null where they could not be read
/// @param problem why not, else `""`
/// @param position of the byte at which it does not fit, from 0; null where there is none
public record PayloadFields(
        String schema,
        int version,
        List<String> messages,
        @Nullable String json,
        String problem,
        @Nullable Integer position) {
    /// Body of `POST /api/console/stations/{name}/fields`: `schema` and `version`, or `kind` and `text`.
    ///
    /// @param payload base64
    /// @param kind `protobuf` or `avro`
    /// @param message of a protobuf text; null for its first
    public record Request(
            @Nullable String payload,
            @Nullable String schema,
            @Nullable Integer version,
            @Nullable String kind,
            @Nullable String text,
            @Nullable String message) {}

    public PayloadFields {
        messages = List.copyOf(messages);
    }

    /// Of a payload that was not looked at.
    public static PayloadFields unread(String schema, int version, String why) {
        return new PayloadFields(schema, version, List.of(), null, why, null);
    }

    /// Whether messages of this kind of schema may need it to be read.
    public static boolean isNeededBy(String kind) {
        return kind.equals("protobuf") || kind.equals("avro");
    }

    /// What people read of a payload: its fields where there are some, else its bytes.
    ///
    /// @param payload base64
    public static byte[] readable(String payload, @Nullable PayloadFields fields) {
        return fields == null || fields.json == null
                ? Base64.getDecoder().decode(payload)
                : fields.json.getBytes(StandardCharsets.UTF_8);
    }
}
