package dev.stationmaster.engine.contract.filter;

import java.util.HexFormat;

/// Decodes the escapes of JSON strings in place, so that a text search sees `ö` where the sender wrote its code.
final class JsonEscapes {
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String DECODED = "\"\\/\b\f\n\r\t";

    private JsonEscapes() {}

    /// A backslash that starts no escape is kept.
    static String decode(String json) {
        StringBuilder decoded = new StringBuilder(json.length());
        int at = 0;
        while (at < json.length()) {
            int escape = json.charAt(at) == '\\' && at + 1 < json.length() ? ESCAPES.indexOf(json.charAt(at + 1)) : -1;
            if (escape >= 0) {
                decoded.append(DECODED.charAt(escape));
                at += 2;
            } else if (isUnicodeEscape(json, at)) {
                decoded.append(unicodeEscape(json, at));
                at += 6;
            } else {
                decoded.append(json.charAt(at++));
            }
        }
        return decoded.toString();
    }

    /// Whether a backslash, `u` and four hexadecimal digits start at this index.
    static boolean isUnicodeEscape(String text, int at) {
        return text.startsWith("\\u", at)
                && at + 6 <= text.length()
                && text.substring(at + 2, at + 6).chars().allMatch(HexFormat::isHexDigit);
    }

    static char unicodeEscape(String text, int at) {
        return (char) HexFormat.fromHexDigits(text, at + 2, at + 6);
    }
}
