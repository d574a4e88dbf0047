package dev.stationmaster.desktop.traffic;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// AMQP headers as users type them. A headers exchange compares types too, so `5` and `true` are an integer and a
/// boolean, and `"5"` is text.
///
/// @param values those before the first invalid entry
/// @param problem what is wrong with that entry; `""` if all are valid
public record TypedHeaders(Map<String, Object> values, String problem) {
    private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,17}");
    private static final Pattern ENTRY = Pattern.compile("(?:\"[^\"]*\"|[^,])++");

    /// Entries are separated by commas outside double quotes.
    public static TypedHeaders ofList(String text) {
        return of(ENTRY.matcher(text).results().map(MatchResult::group).toList());
    }

    /// @param entries each `name=value` or `name: value`; blank ones are skipped
    public static TypedHeaders of(List<String> entries) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (String entry : entries) {
            if (entry.isBlank()) {
                continue;
            }
            String[] parts = entry.split("[=:]", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                return new TypedHeaders(values, t("exchanges.header.invalid", entry.strip()));
            }
            if (values.putIfAbsent(parts[0].strip(), valueOf(parts[1].strip())) != null) {
                return new TypedHeaders(values, t("exchanges.header.repeated", parts[0].strip()));
            }
        }
        return new TypedHeaders(values, "");
    }

    private static Object valueOf(String text) {
        if (text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"")) {
            return text.substring(1, text.length() - 1);
        }
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return INTEGER.matcher(text).matches() ? Long.valueOf(text) : text;
    }

    /// The inverse of [#of].
    public List<String> entries() {
        return values.entrySet().stream()
                .map(header -> header.getKey() + "=" + format(header.getValue()))
                .toList();
    }

    private static String format(Object value) {
        String text = value.toString();
        return valueOf(text.strip()).equals(value) ? text : "\"" + text + "\"";
    }
}
