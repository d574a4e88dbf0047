package dev.stationmaster.gateway.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a request asks for, taken apart once and before anything looks at it, so that the rule who may call and
/// the route that answers cannot read it differently. Immutable.
///
/// @param path as sent, without the query: for texts and logs alone
/// @param parts decoded parts of the path; `/` has none, a slash at the end adds none
/// @param query decoded parameters, all values of each
public record Target(String path, List<String> parts, Map<String, List<String>> query) {

    /// A target that we do not read. Its text is for the caller.
    public static final class MalformedTargetException extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedTargetException(String message) {
            super(message);
        }
    }

    public Target {
        parts = List.copyOf(parts);
    }

    /// @param text the second word of a request, `/path?query` or a whole URL
    static Target of(String text) throws MalformedTargetException {
        int start = startOfPath(text);
        int mark = text.indexOf('?', start);
        String path = text.substring(start, mark < 0 ? text.length() : mark);
        return new Target(path.isEmpty() ? "/" : path, parts(path), mark < 0 ? Map.of() : query(text.substring(mark)));
    }

    private static int startOfPath(String text) throws MalformedTargetException {
        if (text.startsWith("/")) {
            return 0;
        }
        for (String scheme : List.of("http://", "https://")) {
            if (text.regionMatches(true, 0, scheme, 0, scheme.length())) {
                int host = scheme.length();
                int end = host;
                while (end < text.length() && text.charAt(end) != '/' && text.charAt(end) != '?') {
                    end++;
                }
                return end;
            }
        }
        throw new MalformedTargetException("The request target must start with a slash or be an absolute URL");
    }

    private static List<String> parts(String path) throws MalformedTargetException {
        List<String> parts = new ArrayList<>();
        int from = 1;
        while (from < path.length()) {
            int slash = path.indexOf('/', from);
            int end = slash < 0 ? path.length() : slash;
            parts.add(part(path.substring(from, end)));
            from = end + 1;
        }
        return parts;
    }

    private static String part(String raw) throws MalformedTargetException {
        String part = raw;
        if (raw.indexOf('%') >= 0) {
            try {
                // In a path a plus sign is itself, unlike in a form.
                part = URLDecoder.decode(raw.replace("+", "%2B"), StandardCharsets.UTF_8);
            } catch (IllegalArgumentException _) {
                throw new MalformedTargetException("A percent sign in the path must be followed by two hex digits");
            }
        }
        if (part.isEmpty() || part.equals(".") || part.equals("..")) {
            throw new MalformedTargetException("The path must not contain empty, '.' or '..' segments");
        }
        if (!isSentRight(raw)) {
            throw new MalformedTargetException("The path contains a character that must be percent-encoded");
        }
        if (!isFitForText(part)) {
            throw new MalformedTargetException("The path contains a control character or is not valid UTF-8");
        }
        return part;
    }

    private static boolean isSentRight(String raw) {
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c <= ' ' || c >= 0x7f || c == '#') {
                return false;
            }
        }
        return true;
    }

    private static boolean isFitForText(String part) {
        for (int i = 0; i < part.length(); i++) {
            char c = part.charAt(i);
            if (Character.isISOControl(c) || c == 0xfffd) {
                return false;
            }
        }
        return true;
    }

    private static Map<String, List<String>> query(String text) throws MalformedTargetException {
        Map<String, List<String>> encoded;
        try {
            // Latin-1 keeps one character for each byte, whether it was percent-encoded or sent raw.
            encoded = new QueryStringDecoder(text, StandardCharsets.ISO_8859_1).parameters();
        } catch (IllegalArgumentException _) {
            throw new MalformedTargetException("A percent sign in the query must be followed by two hex digits");
        }
        Map<String, List<String>> decoded = new LinkedHashMap<>();
        for (Map.Entry<String, List<String>> parameter : encoded.entrySet()) {
            String name = utf8(parameter.getKey());
            List<String> values = new ArrayList<>();
            for (String bytes : parameter.getValue()) {
                String value = utf8(bytes);
                Optional<String> violation = FieldText.violation(name, value);
                if (violation.isPresent()) {
                    throw new MalformedTargetException("Query parameter " + violation.get());
                }
                values.add(value);
            }
            decoded.put(name, values);
        }
        return decoded;
    }

    private static String utf8(String latin1) throws MalformedTargetException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(latin1.getBytes(StandardCharsets.ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException _) {
            throw new MalformedTargetException("The query is not valid UTF-8");
        }
    }
}
