package dev.stationmaster.desktop.snippets;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Fills in a snippet so that every value stays text in the snippet's language.
///
/// The template supplies the quotes, and the placeholder names the escaping:
/// - `${name}`: inside a double-quoted string of JavaScript, Python, Go, Java, C# or YAML
/// - `${name:shell}`: inside single quotes of a POSIX shell
/// - `${name:shell-json}`: inside a JSON string that is inside single quotes of a POSIX shell
/// - `${name:shell-comment}`: as `shell`, for a command in a line comment
///
/// Text between `«` and `»` is included only for clusters with TLS.
final class SnippetTemplate {
    private static final Pattern TLS_ONLY = Pattern.compile("«([^»]*)»");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z]+)(?::([a-z-]+))?}");

    private SnippetTemplate() {}

    static String fill(String resource, Map<String, Object> values, boolean hasTls) {
        String template = TLS_ONLY.matcher(read(resource)).replaceAll(hasTls ? "$1" : "");
        // One pass, because a value may itself look like a placeholder.
        return PLACEHOLDER.matcher(template).replaceAll(placeholder -> {
            Object value = Objects.requireNonNull(values.get(placeholder.group(1)), placeholder.group());
            return Matcher.quoteReplacement(escape(value.toString(), placeholder.group(2)));
        });
    }

    private static String read(String resource) {
        try (InputStream in = SnippetTemplate.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in, resource).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String escape(String value, @Nullable String context) {
        return switch (context) {
            case null -> escapeString(value);
            case "shell" -> escapeShell(value);
            case "shell-json" -> escapeShell(escapeString(value));
            case "shell-comment" -> escapeShell(value).replaceAll("\\R", " ");
            default -> throw new IllegalArgumentException("Unknown escaping '" + context + "' in a snippet");
        };
    }

    private static String escapeShell(String value) {
        return value.replace("'", "'\\''");
    }

    /// Uses only escapes that all the languages share. Java does not allow Unicode escapes for CR and LF.
    private static String escapeString(String value) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char character = value.charAt(i);
            switch (character) {
                case '"', '\\' -> escaped.append('\\').append(character);
                case '\n' -> escaped.append("\\n");
                case '\r' -> escaped.append("\\r");
                default ->
                    escaped.append(
                            isInvisible(character) ? "\\u" + HexFormat.of().toHexDigits(character) : character);
            }
        }
        return escaped.toString();
    }

    private static boolean isInvisible(char character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
