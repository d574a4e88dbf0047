package dev.stationmaster.engine.message;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.IntPredicate;

/// Converts between keys with `/` between their levels and subject tokens. Every key has its own subject: a byte that
/// is not safe in a token becomes `%XX`, and an empty level becomes `%`.
public final class TopicKeys {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final String EMPTY_LEVEL = "%";

    private TopicKeys() {}

    public static String toTokens(String key) {
        List<String> tokens = new ArrayList<>();
        for (String level : key.split("/", -1)) {
            tokens.add(token(level));
        }
        return String.join(".", tokens);
    }

    public static String fromTokens(String tokens) {
        List<String> levels = new ArrayList<>();
        for (String token : tokens.split("\\.", -1)) {
            levels.add(token.equals(EMPTY_LEVEL) ? "" : unescape(token));
        }
        return String.join("/", levels);
    }

    /// The subject patterns of a key filter with MQTT's wildcards. A final `#` also matches its parent level.
    public static List<String> patterns(String prefix, String filter) {
        StringBuilder pattern = new StringBuilder(prefix);
        String[] levels = filter.split("/", -1);
        for (int i = 0; i < levels.length; i++) {
            if (i == levels.length - 1 && levels[i].equals("#")) {
                return List.of(pattern.toString(), pattern + ".>");
            }
            pattern.append('.').append(levels[i].equals("+") ? "*" : token(levels[i]));
        }
        return List.of(pattern.toString());
    }

    private static String token(String level) {
        return level.isEmpty() ? EMPTY_LEVEL : escape(level, c -> c > ' ' && c < 0x7f && ".*>%$".indexOf(c) < 0);
    }

    /// The key as a header value, from which [#unescape] restores it.
    public static String toHeader(String key) {
        boolean isPadded = !key.equals(key.strip());
        return escape(key, c -> c >= (isPadded ? '!' : ' ') && c < 0x7f && c != '%');
    }

    private static String escape(String text, IntPredicate isSafe) {
        int safeChars = 0;
        while (safeChars < text.length() && isSafe.test(text.charAt(safeChars))) {
            safeChars++;
        }
        if (safeChars == text.length()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (isSafe.test(b & 0xff)) {
                escaped.append((char) b);
            } else {
                escaped.append('%').append(HEX.toHexDigits(b));
            }
        }
        return escaped.toString();
    }

    /// Leaves a `%` alone that no two hex digits follow: NATS clients may publish any subject.
    public static String unescape(String text) {
        if (text.indexOf('%') < 0) {
            return text;
        }
        byte[] in = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(in.length);
        int at = 0;
        while (at < in.length) {
            if (in[at] == '%'
                    && at + 2 < in.length
                    && HexFormat.isHexDigit(in[at + 1])
                    && HexFormat.isHexDigit(in[at + 2])) {
                out.write(HexFormat.fromHexDigit(in[at + 1]) << 4 | HexFormat.fromHexDigit(in[at + 2]));
                at += 3;
            } else {
                out.write(in[at++]);
            }
        }
        return out.toString(StandardCharsets.UTF_8);
    }
}
