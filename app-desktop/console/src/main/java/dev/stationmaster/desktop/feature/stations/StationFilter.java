package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.i18n.TypedNumbers;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Sizes;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What a person types to find stations: fragments of names and tags, and comparisons such as `lag>1000`. Immutable.
///
/// Words: `lag dead replicas partitions messages size in out groups`, each with `>`, `<`, `>=`, `<=` or `=` and a
/// number. All that is typed must hold, but for what can not be read. A comparison with an unknown figure does not
/// hold.
public final class StationFilter implements Predicate<Row> {
    private static final List<String> FIGURES =
            List.of("lag", "dead", "replicas", "partitions", "messages", "size", "in", "out", "groups");
    private static final Map<String, String> ALIASES = Map.of("copies", "replicas", "bytes", "size");
    /// A term ends at a space, except within a size (`size>1.2 GB`) or a grouped number (`lag>12 401`).
    private static final Pattern TERM =
            Pattern.compile("(?:size|bytes)[<>=]+\\S+ [kmgtp]?i?b(?!\\S)|\\S*[<>=]\\d{1,3}(?: \\d{3})+(?!\\S)|\\S+");
    private static final Pattern COMPARISON = Pattern.compile("([^<>=]*)([<>]=?|=)(.*)");
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

    private final List<Predicate<Row>> words = new ArrayList<>();
    private String problem = "";

    private StationFilter(String typed) {
        String joined =
                typed.toLowerCase(Locale.ROOT).replaceAll("[\\s\\p{Zs}]+", " ").replaceAll(" ?([<>=]+) ?", "$1");
        TERM.matcher(joined).results().forEach(term -> add(term.group()));
    }

    private void add(String term) {
        Matcher comparison = COMPARISON.matcher(term);
        if (!comparison.matches()) {
            words.add(row -> isNamed(row, term));
            return;
        }
        String figure = ALIASES.getOrDefault(comparison.group(1), comparison.group(1));
        if (!FIGURES.contains(figure)) {
            problem = t("stations.filter.figure", term, String.join(", ", FIGURES));
            return;
        }
        OptionalDouble bound = bound(figure, comparison.group(3));
        if (bound.isPresent()) {
            words.add(compared(figure, comparison.group(2), bound.getAsDouble()));
        } else {
            problem = t("stations.filter.number", term, comparison.group(1));
        }
    }

    private static OptionalDouble bound(String figure, String text) {
        if (figure.equals("size")) {
            try {
                return OptionalDouble.of((double) Sizes.parse(text));
            } catch (InvalidInputException _) {
                return OptionalDouble.empty();
            }
        }
        if (NUMBER.matcher(text).matches()) {
            return OptionalDouble.of(Double.parseDouble(text));
        }
        // Rates have fractions, so their comma may be a decimal comma.
        boolean isAmbiguous = text.contains(",") && (figure.equals("in") || figure.equals("out"));
        return isAmbiguous
                ? OptionalDouble.empty()
                : TypedNumbers.whole(text).stream().asDoubleStream().findFirst();
    }

    public static StationFilter of(String typed) {
        return new StationFilter(typed);
    }

    /// What of it can not be read, in words for the user; `""` for nothing.
    public String problem() {
        return problem;
    }

    @Override
    public boolean test(Row row) {
        return words.stream().allMatch(word -> word.test(row));
    }

    private static boolean isNamed(Row row, String fragment) {
        return row.name().toLowerCase(Locale.ROOT).contains(fragment)
                || StationName.of(row).toLowerCase(Locale.ROOT).contains(fragment)
                || row.tags().stream()
                        .anyMatch(tag -> tag.toLowerCase(Locale.ROOT).contains(fragment));
    }

    private static Predicate<Row> compared(String figure, String sign, double bound) {
        return row -> {
            Number value = figure(row, figure);
            if (value == null) {
                return false;
            }
            int order = Double.compare(value.doubleValue(), bound);
            return switch (sign) {
                case ">" -> order > 0;
                case "<" -> order < 0;
                case ">=" -> order >= 0;
                case "<=" -> order <= 0;
                default -> order == 0;
            };
        };
    }

    private static @Nullable Number figure(Row row, String name) {
        return switch (name) {
            case "lag" -> row.maxLag();
            case "dead" -> row.deadLetters();
            case "replicas" -> row.replicas();
            case "partitions" -> row.partitions();
            case "messages" -> row.messages();
            case "size" -> row.bytes();
            case "in" -> row.inPerSecond();
            case "out" -> row.outPerSecond();
            case "groups" -> row.groups();
            default -> throw new IllegalArgumentException("Unknown station field '" + name + "'");
        };
    }
}
