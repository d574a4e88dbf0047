package dev.stationmaster.desktop.export;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.UnaryOperator;

/// What a valid file holds. Immutable.
public final class ImportSummary {
    private static final int SHOWN_CHARS_MAX = 200;
    private static final int SHOWN_BYTES_MAX = 16;

    private final ImportFormat format;
    private final long messages;
    private final byte[] first;

    ImportSummary(ImportFormat format, long messages, byte[] first) {
        this.format = format;
        this.messages = messages;
        this.first = first;
    }

    public ImportFormat format() {
        return format;
    }

    /// At least one.
    public long messages() {
        return messages;
    }

    /// The beginning of the first payload, as text or in hex.
    ///
    /// @param mask hides parts of the whole payload
    public String firstMessage(UnaryOperator<byte[]> mask) {
        byte[] payload = mask.apply(first.clone());
        if (payload.length == 0) {
            return "(empty)";
        }
        if (isText(payload)) {
            return shortened(new String(payload, StandardCharsets.UTF_8));
        }
        return String.format(
                Locale.ROOT,
                "(binary) %s%s",
                HexFormat.ofDelimiter(" ").formatHex(payload, 0, Math.min(payload.length, SHOWN_BYTES_MAX)),
                payload.length > SHOWN_BYTES_MAX ? "…" : "");
    }

    static boolean isText(byte[] payload) {
        return new String(payload, StandardCharsets.UTF_8)
                .chars()
                .noneMatch(c -> c == 0xfffd || (Character.isISOControl(c) && c != '\t' && c != '\r' && c != '\n'));
    }

    static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= SHOWN_CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARS_MAX)) + "…";
    }
}
