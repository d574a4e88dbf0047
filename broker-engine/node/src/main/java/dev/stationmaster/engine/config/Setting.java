package dev.stationmaster.engine.config;

import dev.stationmaster.engine.config.ConfigValue.Block;
import dev.stationmaster.engine.config.ConfigValue.Entry;
import dev.stationmaster.engine.config.ConfigValue.Items;
import dev.stationmaster.engine.config.ConfigValue.Scalar;
import dev.stationmaster.engine.input.Durations;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Sizes;
import dev.stationmaster.engine.input.UserPaths;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The value of one key, which may be absent. An accessor reports a value of the wrong type as an error, and returns
/// the same for it as for an absent one.
final class Setting {
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
    private static final Pattern INTEGER_WITH_UNIT = Pattern.compile("(?i)\\d{1,18}[kmgtp]i?b?");
    private static final Pattern SECONDS = Pattern.compile("\\d{1,18}(\\.\\d+)?([eE][-+]?\\d+)?");
    private static final Duration DURATION_MAX = Duration.ofNanos(Long.MAX_VALUE);
    private static final int SHOWN_CHARACTERS_MAX = 60;

    private final Section parent;
    private final String name;
    private final Location location;
    private final @Nullable ConfigValue value;

    /// @param name the path from the top of the file, such as `authorization.users[0].password`
    /// @param location of the key; of its section if it is absent
    Setting(Section parent, String name, Location location, @Nullable ConfigValue value) {
        this.parent = parent;
        this.name = name;
        this.location = location;
        this.value = value;
    }

    String name() {
        return name;
    }

    boolean isPresent() {
        return value != null;
    }

    boolean isMap() {
        return value instanceof Block;
    }

    /// Whether the value is one of these words, in any case.
    boolean is(String... words) {
        return value instanceof Scalar scalar
                && List.of(words).contains(scalar.text().toLowerCase(Locale.ROOT));
    }

    boolean isTrue() {
        return is("true", "yes", "on");
    }

    boolean isFalse() {
        return is("false", "no", "off");
    }

    /// @param message continues a sentence that starts with the key
    void error(String message) {
        parent.diagnostics().error(location, "'" + name + "' " + message);
    }

    /// @param message continues a sentence that starts with the key
    void warn(String message) {
        parent.diagnostics().warn(location, "'" + name + "' " + message);
    }

    /// Reports the value as an error. The message shows it, so this is not for secrets.
    void mustBe(String expected) {
        error("must be " + expected + ", but is " + describe());
    }

    /// `""` if absent.
    String text() {
        if (value instanceof Scalar scalar) {
            return scalar.text();
        }
        return this.<String>invalid("a string").orElse("");
    }

    /// Empty if absent or `""`.
    Optional<Path> path() {
        try {
            return Optional.of(text()).filter(text -> !text.isEmpty()).map(UserPaths::parse);
        } catch (InvalidInputException e) {
            error("is invalid: " + e.getMessage());
            return Optional.empty();
        }
    }

    /// False if absent.
    boolean flag() {
        if (isPresent() && !isTrue() && !isFalse()) {
            mustBe("true or false");
        }
        return isTrue();
    }

    Optional<Integer> integer(int min, int max) {
        return wholeNumber()
                .filter(number -> number >= min && number <= max)
                .map(Long::intValue)
                .or(() -> invalid("an integer between " + min + " and " + max));
    }

    /// Bytes. As in nats-server, `1K` is 1000, while `1KB` and the quoted `"1K"` are 1024.
    Optional<Long> size(long min, long max) {
        return wholeNumber()
                .or(this::binarySize)
                .filter(bytes -> bytes >= min && bytes <= max)
                .or(() -> invalid(
                        max == Long.MAX_VALUE
                                ? "a size such as 512MB or 10GB"
                                : String.format(Locale.ROOT, "a size between %,d and %,d bytes", min, max)));
    }

    /// A number of seconds, or a duration with units.
    Optional<Duration> duration() {
        return anyDuration()
                .filter(duration -> duration.isPositive() && duration.compareTo(DURATION_MAX) < 0)
                .or(() ->
                        invalid("a positive duration such as \"500ms\", \"10s\" or \"1h30m\", or a number of seconds"));
    }

    /// The elements of a list; none if absent.
    List<Setting> list() {
        if (!(value instanceof Items items)) {
            if (isPresent()) {
                error("must be a list in square brackets");
            }
            return List.of();
        }
        List<Setting> elements = new ArrayList<>();
        for (Entry entry : items.entries()) {
            elements.add(new Setting(parent, name + "[" + elements.size() + "]", entry.location(), entry.value()));
        }
        return elements;
    }

    /// Like [#list], but a single value counts as a list of one.
    List<Setting> oneOrMore() {
        return value instanceof Scalar ? List.of(this) : list();
    }

    /// A map in which unknown keys are warnings, unless they look like security settings. Empty if absent.
    Section section() {
        return parent.child(name, location, block(), Section.UnknownKeys.WARN_IF_HARMLESS);
    }

    /// A map of security settings, in which every unknown key is an error. Empty if absent.
    Section strictSection() {
        return parent.child(name, location, block(), Section.UnknownKeys.REJECT);
    }

    private Block block() {
        if (value instanceof Block block) {
            return block;
        }
        if (isPresent()) {
            error("must be a map in curly braces");
        }
        return new Block(List.of());
    }

    private Optional<Long> wholeNumber() {
        if (!(value instanceof Scalar(String text, boolean quoted))) {
            return Optional.empty();
        }
        if (INTEGER.matcher(text).matches()) {
            return Optional.of(Long.parseLong(text));
        }
        if (quoted || !INTEGER_WITH_UNIT.matcher(text).matches()) {
            return Optional.empty();
        }
        boolean decimal = Character.isDigit(text.charAt(text.length() - 2));
        try {
            return Optional.of(decimal ? Sizes.parse(text) : Sizes.parseBinary(text));
        } catch (InvalidInputException _) {
            return Optional.empty();
        }
    }

    private Optional<Long> binarySize() {
        try {
            return value instanceof Scalar scalar ? Optional.of(Sizes.parseBinary(scalar.text())) : Optional.empty();
        } catch (InvalidInputException _) {
            return Optional.empty();
        }
    }

    private Optional<Duration> anyDuration() {
        if (!(value instanceof Scalar scalar)) {
            return Optional.empty();
        }
        if (SECONDS.matcher(scalar.text()).matches()) {
            return Optional.of(Duration.ofNanos((long) (Double.parseDouble(scalar.text()) * 1e9)));
        }
        try {
            return Optional.of(Durations.parse(scalar.text()));
        } catch (InvalidInputException _) {
            return Optional.empty();
        }
    }

    private <T> Optional<T> invalid(String expected) {
        if (isPresent()) {
            mustBe(expected);
        }
        return Optional.empty();
    }

    private String describe() {
        return switch (value) {
            case null -> "missing";
            case Block _ -> "a map";
            case Items _ -> "a list";
            case Scalar(String text, boolean quoted) -> {
                String shown =
                        text.length() > SHOWN_CHARACTERS_MAX ? text.substring(0, SHOWN_CHARACTERS_MAX) + "..." : text;
                yield quoted ? '"' + shown + '"' : shown;
            }
        };
    }
}
