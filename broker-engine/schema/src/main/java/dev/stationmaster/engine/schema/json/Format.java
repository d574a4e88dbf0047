package dev.stationmaster.engine.schema.json;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Formats that are checked, in every draft: who writes `format` wants it to hold. All others are passed over.
///
/// Each is as strict as the strictest client, so whatever passes here passes there.
enum Format {
    DATE_TIME("date-time", "a date-time (such as 2026-01-02T03:04:05Z)", Format::isDateTime),
    DATE("date", "a date (such as 2026-01-02)", text -> text.length() == 10 && beginsWithDate(text)),
    TIME("time", "a time (such as 03:04:05Z)", text -> isTime(text, 0)),
    EMAIL(
            "email",
            "an email address",
            text -> text.length() < 321 && Patterns.EMAIL.matcher(text).matches()),
    HOSTNAME(
            "hostname",
            "a hostname",
            text -> text.length() < 254 && Patterns.HOST.matcher(text).matches()),
    IPV4("ipv4", "an IPv4 address", text -> Patterns.IPV4.matcher(text).matches()),
    IPV6("ipv6", "an IPv6 address", Format::isIpv6),
    URI("uri", "an absolute URI", text -> isUri(text, true)),
    URI_REFERENCE("uri-reference", "a URI reference", text -> isUri(text, false)),
    UUID("uuid", "a UUID", text -> Patterns.UUID.matcher(text).matches());

    /// All of them take time in step with the text alone.
    private static final class Patterns {
        static final Pattern EMAIL = Pattern.compile(
                "[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]++(?:\\.[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]++)*+@"
                        + "(?:[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?\\.)*[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?");
        static final Pattern HOST = Pattern.compile(
                "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?(?:\\.[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*");
        static final Pattern IPV4 = Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)(?:\\.(?!$)|$)){4}");
        static final Pattern UUID = Pattern.compile("[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}");
        static final Pattern GROUP = Pattern.compile("[0-9A-Fa-f]{1,4}");
    }

    private final String word;
    private final String text;
    private final Predicate<String> rule;

    Format(String word, String text, Predicate<String> rule) {
        this.word = word;
        this.text = text;
        this.rule = rule;
    }

    static Optional<Format> of(String word) {
        return Arrays.stream(values())
                .filter(format -> format.word.equals(word))
                .findFirst();
    }

    String word() {
        return word;
    }

    /// "a UUID".
    String text() {
        return text;
    }

    boolean fits(String value) {
        return rule.test(value);
    }

    private static boolean isDateTime(String text) {
        return text.length() > 11 && text.charAt(10) == 'T' && beginsWithDate(text) && isTime(text, 11);
    }

    /// Of ten characters or more.
    private static boolean beginsWithDate(String text) {
        boolean hasDigits =
                isBelow(100, text, 0) && isBelow(100, text, 2) && isBelow(13, text, 5) && isBelow(32, text, 8);
        if (!hasDigits || text.charAt(4) != '-' || text.charAt(7) != '-') {
            return false;
        }
        int month = (text.charAt(5) - '0') * 10 + text.charAt(6) - '0';
        int day = (text.charAt(8) - '0') * 10 + text.charAt(9) - '0';
        if (month < 1 || day < 1) {
            return false;
        }
        return day < 29 || isDay(Integer.parseInt(text, 0, 4, 10), month, day);
    }

    private static boolean isDay(int year, int month, int day) {
        try {
            return LocalDate.of(year, month, day).getDayOfMonth() == day;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static boolean isTime(String text, int from) {
        // Written out, since nearly every message has a time and an expression takes several times as long.
        int point = from + 8;
        if (text.length() <= point
                || !isHourAndMinute(text, from)
                || text.charAt(from + 5) != ':'
                || !isBelow(60, text, from + 6)) {
            return false;
        }
        boolean isUtc = text.charAt(text.length() - 1) == 'Z';
        int zone = text.length() - (isUtc ? 1 : 6);
        if (zone != point && (zone < point + 2 || zone > point + 31 || text.charAt(point) != '.')) {
            return false;
        }
        for (int at = point + 1; at < zone; at++) {
            if (text.charAt(at) < '0' || text.charAt(at) > '9') {
                return false;
            }
        }
        return isUtc || ("+-".indexOf(text.charAt(zone)) >= 0 && isHourAndMinute(text, zone + 1));
    }

    private static boolean isHourAndMinute(String text, int at) {
        return isBelow(24, text, at) && text.charAt(at + 2) == ':' && isBelow(60, text, at + 3);
    }

    /// Of two digits.
    private static boolean isBelow(int limit, String text, int at) {
        int tens = text.charAt(at) - '0';
        int ones = text.charAt(at + 1) - '0';
        return tens >= 0 && ones >= 0 && ones <= 9 && 10 * tens + ones < limit;
    }

    private static boolean isIpv6(String text) {
        if (text.length() > 45) {
            return false;
        }
        int gap = text.indexOf("::");
        if (gap < 0) {
            return groups(text, true) == 8;
        }
        int before = gap == 0 ? 0 : groups(text.substring(0, gap), false);
        int after = gap + 2 == text.length() ? 0 : groups(text.substring(gap + 2), true);
        return before >= 0 && after >= 0 && before + after < 8;
    }

    /// @return how many groups of 16 bits; far below zero when one of them is none
    private static int groups(String text, boolean isEnd) {
        String[] groups = text.split(":", -1);
        int count = 0;
        for (int i = 0; i < groups.length; i++) {
            if (Patterns.GROUP.matcher(groups[i]).matches()) {
                count++;
            } else if (isEnd
                    && i == groups.length - 1
                    && Patterns.IPV4.matcher(groups[i]).matches()) {
                count += 2;
            } else {
                return -100;
            }
        }
        return count;
    }

    private static boolean isUri(String text, boolean isAbsolute) {
        try {
            URI uri = new URI(text);
            return (uri.isAbsolute() || !isAbsolute) && uri.toASCIIString().equals(text);
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
