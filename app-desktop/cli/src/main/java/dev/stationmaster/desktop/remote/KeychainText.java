package dev.stationmaster.desktop.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.regex.Pattern;

/// Encodes text for the macOS Keychain. The credential library puts values unescaped into a command of `security -i`,
/// and reads back only printable ASCII.
final class KeychainText {
    private static final String PREFIX = "stationmaster-hex:";
    private static final Pattern PLAIN = Pattern.compile("[ -~&&[^\"\\\\]]+");
    private static final Pattern ENCODED = Pattern.compile(PREFIX + "(?:[0-9a-f]{2})*+");

    private KeychainText() {}

    static String encode(String text) {
        return PLAIN.matcher(text).matches() && !text.startsWith(PREFIX)
                ? text
                : PREFIX + HexFormat.of().formatHex(text.getBytes(UTF_8));
    }

    static String decode(String stored) {
        return ENCODED.matcher(stored).matches()
                ? new String(HexFormat.of().parseHex(stored, PREFIX.length(), stored.length()), UTF_8)
                : stored;
    }
}
