package dev.stationmaster.desktop.masking;

import dev.stationmaster.desktop.control.Payload;
import dev.stationmaster.desktop.control.Unpacked;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/// Replaces the values of JSON fields and headers with given names, ignoring case, at any depth. A payload that is not
/// JSON is replaced whole if it contains one of the names. Immutable.
public final class FieldMask {
    public static final FieldMask NONE = new FieldMask(List.of());
    public static final String MARK = "••••••";

    private static final String QUOTED_MARK = '"' + MARK + '"';

    private final List<String> names;

    public FieldMask(List<String> names) {
        this.names = names.stream()
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    public boolean covers(String name) {
        return names.contains(name.toLowerCase(Locale.ROOT));
    }

    /// Whether one of the names occurs anywhere in the text.
    boolean occursIn(String text) {
        return names.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains);
    }

    /// Returns `stored` itself if nothing is masked. A compressed payload with a masked field is returned decompressed.
    public byte[] payload(byte[] stored) {
        if (isEmpty()) {
            return stored;
        }
        String text = new String(Unpacked.of(stored, true).bytes(), StandardCharsets.UTF_8);
        String masked = Payload.looksLikeJson(text) ? json(text) : occursIn(text) ? MARK : text;
        return masked.equals(text) ? stored : masked.getBytes(StandardCharsets.UTF_8);
    }

    /// Keeps the rest of the text unchanged. If it is truncated or invalid, everything after the last valid token is
    /// masked when a masked field may be in it.
    String json(String text) {
        StringBuilder out = new StringBuilder();
        int copied = 0;
        int tokenStart = 0;
        boolean isInMaskedValue = false;
        try (JsonParser parser = JsonMapper.shared().createParser(text.toCharArray())) {
            boolean followsMaskedName = false;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                tokenStart = (int) parser.currentTokenLocation().getCharOffset();
                isInMaskedValue =
                        followsMaskedName || (token == JsonToken.VALUE_STRING && embedsMaskedField(parser.getString()));
                followsMaskedName = token == JsonToken.PROPERTY_NAME && covers(parser.currentName());
                if (isInMaskedValue) {
                    parser.skipChildren().finishToken();
                    out.append(text, copied, tokenStart).append(QUOTED_MARK);
                    copied = (int) parser.currentLocation().getCharOffset();
                }
                // A syntax error before the next token may be the rest of the value, as in `4111 1111`.
                isInMaskedValue |= followsMaskedName;
            }
        } catch (JacksonException _) {
            int from = Math.max(copied, tokenStart);
            if ((isInMaskedValue && from < text.length()) || occursIn(text.substring(from))) {
                return out.append(text, copied, from).append(MARK).toString();
            }
        }
        return out.append(text, copied, text.length()).toString();
    }

    private boolean embedsMaskedField(String value) {
        return Payload.looksLikeJson(value) && occursIn(value);
    }
}
