package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The value of `--retention`: `age=3600`, `age=7d`, `messages=N`, `bytes=10GB` or `acked`; with a unit, also only
/// `7d` or `10GB`. Null selects the default.
record Retention(@Nullable String type, @Nullable Long value) {
    private static final String OPTION = "--retention";
    private static final String AGE = "message_age_sec";
    private static final String ACKED = "ack_based";
    private static final long AGE_SECONDS_MAX = Long.MAX_VALUE / 1000;

    static Retention parse(@Nullable String text) {
        if (text == null) {
            return new Retention(null, null);
        }
        if (text.strip().equalsIgnoreCase("acked")) {
            return new Retention(ACKED, null);
        }
        int equals = text.indexOf('=');
        String value = text.substring(equals + 1).strip();
        boolean isInteger = value.matches("[0-9]{1,18}");
        return switch (equals < 0
                ? typeOfUnit(value)
                : text.substring(0, equals).strip().toLowerCase(Locale.ROOT)) {
            case "age" ->
                positive(
                        text,
                        AGE,
                        isInteger ? Long.parseLong(value) : TypedValues.duration(OPTION, value, ChronoUnit.SECONDS));
            case "bytes" -> positive(text, "bytes", TypedValues.bytes(OPTION, value));
            case "messages" -> {
                if (!isInteger) {
                    throw invalid(text, "expected an integer, such as messages=1000");
                }
                yield positive(text, "messages", Long.parseLong(value));
            }
            default -> throw invalid(text, "expected age=DURATION, messages=N, bytes=SIZE or acked");
        };
    }

    /// `""` without a unit, and for `10M`, which may mean minutes, megabytes or a million messages.
    private static String typeOfUnit(String value) {
        if (value.matches("(?i)[0-9.]+ ?[kmgt]?i?b")) {
            return "bytes";
        }
        return value.matches("[0-9][0-9a-z. ]*[a-z]") ? "age" : "";
    }

    /// A station's retention in the syntax of the option.
    static String format(String type, long value) {
        return switch (type) {
            case AGE -> "age=" + (value > AGE_SECONDS_MAX ? value : TypedValues.formatDuration(value * 1000));
            case "bytes" -> "bytes=" + TypedValues.formatSize(value);
            case ACKED -> "acked";
            case "" -> "unlimited";
            default -> type + "=" + value;
        };
    }

    private static Retention positive(String text, String type, long value) {
        if (value < 1) {
            throw invalid(text, "the value must be greater than 0");
        }
        return new Retention(type, value);
    }

    private static ClusterException invalid(String text, String reason) {
        return ClusterException.wrongUsage("Invalid " + OPTION + " '" + text + "': " + reason);
    }
}
