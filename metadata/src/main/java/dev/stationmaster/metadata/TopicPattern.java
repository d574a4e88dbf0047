package dev.stationmaster.metadata;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A pattern of [Permissions] that names topics: an MQTT filter in which `%u` is the user's name and `%c` the client
/// ID. Immutable.
///
/// It is split into levels before the placeholders are filled in, so a value is never parsed. If a value cannot be one
/// level, or is missing, an allow pattern matches nothing and a deny pattern matches every value.
///
/// Consoles of earlier releases put patterns into lower case and split them at spaces. That must not weaken a deny
/// pattern, so those ignore case, and a space is stored as `%20`.
public final class TopicPattern {
    /// Marks a topic of one level, which would otherwise be the name of a station.
    public static final String PREFIX = "topic:";

    private static final int BYTES_MAX = 256;

    private static final Pattern PLACEHOLDER = Pattern.compile("%[uc]");
    private static final Pattern ESCAPE = Pattern.compile("%(20|25|2[aAcC])");
    private static final Pattern UNKNOWN_ESCAPE = Pattern.compile("%(?![uc]|20|25|2[aAcC])");

    private final List<Level> levels;
    private final boolean isDeny;

    private sealed interface Level {}

    private enum Wildcard implements Level {
        ONE,
        REST
    }

    /// Case is ignored in the range, which holds a user's name. The text of a deny pattern is in lower case.
    private record Literal(String text, int anyCaseFromInclusive, int anyCaseToExclusive) implements Level {
        boolean matches(String level) {
            if (level.length() != text.length()) {
                return false;
            }
            for (int i = 0; i < level.length(); i++) {
                char actual = level.charAt(i);
                boolean ignoresCase = i >= anyCaseFromInclusive && i < anyCaseToExclusive;
                if (actual != text.charAt(i) && !(ignoresCase && lowerAscii(actual) == lowerAscii(text.charAt(i)))) {
                    return false;
                }
            }
            return true;
        }

        private static char lowerAscii(char c) {
            return c >= 'A' && c <= 'Z' ? Character.toLowerCase(c) : c;
        }
    }

    private TopicPattern(List<Level> levels, boolean isDeny) {
        this.levels = List.copyOf(levels);
        this.isDeny = isDeny;
    }

    /// Whether the pattern names topics. No pattern of names has one of these characters.
    public static boolean isTopic(String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            if ("/+#%".indexOf(pattern.charAt(i)) >= 0) {
                return true;
            }
        }
        return pattern.startsWith(PREFIX);
    }

    /// The form in which a pattern of either kind is stored.
    public static String normalize(String pattern) {
        return isTopic(pattern) ? pattern.replace(" ", "%20") : pattern.toLowerCase(Locale.ROOT);
    }

    /// The rule that a normalized topic pattern breaks.
    public static Optional<String> problem(String pattern) {
        String filter = filterOf(pattern);
        if (filter.isEmpty() || pattern.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            return Optional.of("it must have 1 to " + BYTES_MAX + " bytes");
        }
        if (filter.chars().anyMatch(c -> Character.isISOControl(c) || c == ',')) {
            return Optional.of("it must not contain control characters or commas; write a comma as %2c");
        }
        if (filter.contains("*")) {
            return Optional.of("the wildcards of topics are + and #; write a literal * as %2a");
        }
        if (filter.startsWith("$share/")) {
            return Optional.of("leave out $share/<name>/; a shared subscription needs the right on its filter");
        }
        if (UNKNOWN_ESCAPE.matcher(filter).find()) {
            return Optional.of("% must begin %u (user name), %c (client ID), %20 (space), %25 (%), %2a or %2c");
        }
        String[] levels = split(filter);
        for (int i = 0; i < levels.length; i++) {
            boolean isWildcard = levels[i].equals("+") || (levels[i].equals("#") && i == levels.length - 1);
            if (!isWildcard && (levels[i].contains("+") || levels[i].contains("#"))) {
                return Optional.of("a wildcard must be a whole level, and # the last one");
            }
            if (PLACEHOLDER.matcher(levels[i]).results().count() > 1) {
                return Optional.of("a level can have only one placeholder");
            }
        }
        return Optional.empty();
    }

    /// Empty if a placeholder has no usable value.
    ///
    /// @param clientId `""` if the protocol has none
    static Optional<TopicPattern> allow(String pattern, String user, String clientId) {
        return parse(pattern, user, clientId, false);
    }

    /// @param clientId `""` if the protocol has none
    static TopicPattern deny(String pattern, String user, String clientId) {
        return parse(pattern, user, clientId, true).orElseThrow();
    }

    private static Optional<TopicPattern> parse(String pattern, String user, String clientId, boolean isDeny) {
        List<Level> levels = new ArrayList<>();
        for (String text : split(filterOf(pattern))) {
            Matcher placeholder = PLACEHOLDER.matcher(text);
            if (text.equals("+") || text.equals("#")) {
                levels.add(text.equals("+") ? Wildcard.ONE : Wildcard.REST);
            } else if (!placeholder.find()) {
                levels.add(literal(unescape(text), 0, 0, isDeny));
            } else {
                boolean isUser = placeholder.group().equals("%u");
                String value = isUser ? user : clientId;
                String before = unescape(text.substring(0, placeholder.start()));
                if (isUsable(value, levels.isEmpty() && before.isEmpty())) {
                    String filled = before + value + unescape(text.substring(placeholder.end()));
                    levels.add(literal(filled, before.length(), isUser ? before.length() + value.length() : 0, isDeny));
                } else if (isDeny) {
                    levels.add(value.contains("/") ? Wildcard.REST : Wildcard.ONE);
                } else {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(new TopicPattern(levels, isDeny));
    }

    private static Literal literal(String text, int anyCaseFrom, int anyCaseTo, boolean isDeny) {
        return isDeny ? new Literal(text.toLowerCase(Locale.ROOT), 0, 0) : new Literal(text, anyCaseFrom, anyCaseTo);
    }

    /// A client must not reach the `$` topics by the choice of its ID.
    private static boolean isUsable(String value, boolean beginsTopic) {
        return !value.isEmpty()
                && value.chars().noneMatch(c -> c == '/' || c == '+' || c == '#')
                && !(beginsTopic && value.startsWith("$"));
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> Character.toString(Integer.parseInt(escape.group(1), 16)));
    }

    private static String filterOf(String pattern) {
        return pattern.startsWith(PREFIX) ? pattern.substring(PREFIX.length()) : pattern;
    }

    static String[] split(String topic) {
        return topic.split("/", -1);
    }

    /// Whether it matches the topic, in which no character is a wildcard.
    boolean matches(String[] topic) {
        if (skips(topic)) {
            return false;
        }
        for (int i = 0; i < levels.size(); i++) {
            if (levels.get(i) == Wildcard.REST) {
                return true;
            }
            if (i == topic.length || !accepts(i, topic[i])) {
                return false;
            }
        }
        return levels.size() == topic.length;
    }

    /// Whether it matches every topic that the filter matches.
    boolean covers(String[] filter) {
        if (filter[0].equals("#")) {
            // No topic is without a first level.
            return covers(new String[] {"+", "#"});
        }
        if (skips(filter)) {
            return false;
        }
        for (int i = 0; i < levels.size(); i++) {
            if (levels.get(i) == Wildcard.REST) {
                return true;
            }
            if (i == filter.length
                    || filter[i].equals("#")
                    || !(filter[i].equals("+") ? levels.get(i) == Wildcard.ONE : accepts(i, filter[i]))) {
                return false;
            }
        }
        return levels.size() == filter.length;
    }

    /// Whether it matches some topic that the filter matches.
    boolean overlaps(String[] filter) {
        boolean isFilterOpen = filter[0].equals("+") || filter[0].equals("#");
        if (skips(filter)
                || (isFilterOpen
                        && levels.getFirst() instanceof Literal first
                        && first.text().startsWith("$"))) {
            return false;
        }
        for (int i = 0; i < Math.max(levels.size(), filter.length); i++) {
            if ((i < levels.size() && levels.get(i) == Wildcard.REST) || (i < filter.length && filter[i].equals("#"))) {
                return true;
            }
            if (i == levels.size() || i == filter.length || !(filter[i].equals("+") || accepts(i, filter[i]))) {
                return false;
            }
        }
        return true;
    }

    /// Whether it matches some topic with this first level.
    boolean beginsWith(String firstLevel) {
        return accepts(0, firstLevel);
    }

    /// As in a subscription, a leading wildcard does not allow the topics that begin with `$`.
    private boolean skips(String[] topic) {
        return !isDeny && levels.getFirst() instanceof Wildcard && topic[0].startsWith("$");
    }

    private boolean accepts(int index, String level) {
        return !(levels.get(index) instanceof Literal literal)
                || literal.matches(isDeny ? level.toLowerCase(Locale.ROOT) : level);
    }
}
