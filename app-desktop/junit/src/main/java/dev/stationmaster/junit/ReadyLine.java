package dev.stationmaster.junit;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the JSON line of {@code stationmaster up --temporary}, without adding a parser to the user's class path. */
final class ReadyLine {
    private static final Pattern VARIABLE = Pattern.compile("\"(STATIONMASTER_\\w+)\":\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");

    private ReadyLine() {}

    static Map<String, String> environment(String line) {
        return VARIABLE.matcher(line)
                .results()
                .collect(Collectors.toUnmodifiableMap(match -> match.group(1), match -> unescape(match.group(2))));
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> Matcher.quoteReplacement(String.valueOf(character(escape))));
    }

    private static char character(MatchResult escape) {
        if (escape.group(1) != null) {
            return (char) Integer.parseInt(escape.group(1), 16);
        }
        int control = "bfnrt".indexOf(escape.group(2));
        return control < 0 ? escape.group(2).charAt(0) : "\b\f\n\r\t".charAt(control);
    }
}
