package dev.stationmaster.metadata;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A text to find in dead letters: in any case, composed or decomposed, as UTF-8 or as JSON escapes. Immutable.
///
/// PostgreSQL's case conversion depends on the database's locale, and a payload need not be text. So each character's
/// spellings are listed here as bytes, in a regular expression over hexadecimal digits that Java and PostgreSQL read
/// alike.
public final class SearchText {
    /// The expression grows by up to 200 characters for each.
    public static final int LENGTH_MAX = 256;

    private static final int PREFILTER_UNITS = 6;
    private static final String ALIGNED = "^(?:..)*";
    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern UNIT = Pattern.compile("ss|.", Pattern.DOTALL);
    /// The ASCII characters that JSON writers escape, apart from control characters.
    private static final String ESCAPED = "\"\\/<>&'=+`";

    private static final String SHORT_ESCAPED = "\"\\/\b\f\n\r\t";
    private static final String SHORT_ESCAPES = "\"\\/bfnrt";
    /// No script with upper and lower case lies above.
    private static final int CASED_MAX = 0x1FFFF;

    /// By folded character, the others that fold to it. Of those that fold to ASCII, only the Turkish `İ` and `ı` are
    /// kept: each such letter weakens [#literalRuns].
    private static final Map<Integer, List<Integer>> CASES = IntStream.rangeClosed(0, CASED_MAX)
            .filter(character -> fold(character) != character)
            .filter(character -> character < 0x80 || fold(character) >= 0x80 || fold(character) == 'i')
            .boxed()
            .collect(Collectors.groupingBy(SearchText::fold));

    /// Folded characters, with `ss` as one.
    private final List<String> units;

    public SearchText(String text) {
        StringBuilder folded = new StringBuilder();
        Normalizer.normalize(text, Normalizer.Form.NFC)
                .codePoints()
                .map(SearchText::fold)
                .forEach(folded::appendCodePoint);
        units = UNIT.matcher(folded.toString().replace("ß", "ss"))
                .results()
                .map(unit -> unit.group())
                .toList();
    }

    private static int fold(int character) {
        return Character.toLowerCase(Character.toUpperCase(character));
    }

    /// Matches the lower-case hexadecimal form of bytes that contain the text.
    public String hexPattern() {
        return ALIGNED + unanchored(units);
    }

    /// Short patterns for the start and the end of the text, which all that match [#hexPattern] match too. PostgreSQL
    /// spends time on each row in proportion to the length of a pattern.
    public List<String> hexPrefilters() {
        int size = units.size();
        return size <= PREFILTER_UNITS
                ? List.of()
                : List.of(
                        ALIGNED + unanchored(units.subList(size - PREFILTER_UNITS, size)),
                        ALIGNED + unanchored(units.subList(0, PREFILTER_UNITS)));
    }

    public boolean occursIn(byte[] bytes) {
        Matcher matcher = Pattern.compile(unanchored(units)).matcher(HEX.formatHex(bytes));
        for (int from = 0; matcher.find(from); from = matcher.start() + 1) {
            if (matcher.start() % 2 == 0) {
                return true;
            }
        }
        return false;
    }

    /// The parts of the text that every match contains as they are, apart from ASCII case; in lower case.
    public List<String> literalRuns() {
        List<String> runs = new ArrayList<>();
        StringBuilder run = new StringBuilder();
        for (String unit : units) {
            char first = unit.charAt(0);
            if (unit.length() == 1 && first != 'i' && !mayBeEscaped(first)) {
                run.append(first);
            } else {
                runs.add(run.toString());
                run.setLength(0);
            }
        }
        runs.add(run.toString());
        return runs;
    }

    private static String unanchored(List<String> units) {
        return units.stream()
                .map(unit -> unit.equals("ss")
                        ? "(?:" + spellings('s') + spellings('s') + "|" + spellings('ß') + ")"
                        : spellings(unit.codePointAt(0)))
                .collect(Collectors.joining());
    }

    private static String spellings(int folded) {
        List<Integer> cases = new ArrayList<>(CASES.getOrDefault(folded, List.of()));
        cases.add(folded);
        Set<String> spellings = new LinkedHashSet<>();
        for (int character : cases) {
            String composed = Character.toString(character);
            for (String form : List.of(composed, Normalizer.normalize(composed, Normalizer.Form.NFD))) {
                spellings.add(form);
                spellings.add(escaped(form, "\\u%04x"));
                spellings.add(escaped(form, "\\u%04X"));
            }
        }
        int shortEscape = SHORT_ESCAPED.indexOf(folded);
        if (shortEscape >= 0) {
            spellings.add("\\" + SHORT_ESCAPES.charAt(shortEscape));
        }
        return spellings.stream()
                .map(spelling -> HEX.formatHex(spelling.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("|", "(?:", ")"));
    }

    private static String escaped(String text, String format) {
        return text.chars()
                .mapToObj(unit ->
                        mayBeEscaped(unit) ? String.format(Locale.ROOT, format, unit) : Character.toString(unit))
                .collect(Collectors.joining());
    }

    private static boolean mayBeEscaped(int character) {
        return character < ' ' || character >= 0x7f || ESCAPED.indexOf(character) >= 0;
    }
}
