package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.TopicText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a [LineChart] shows. Samples are addressed by `stepsAgo`, which is 0 for the newest. Immutable.
///
/// @param events in any order; they are kept from old to new
public record ChartData(String name, Unit unit, List<Series> series, List<Event> events, Times times) {
    public static final ChartData NONE = new ChartData("", Unit.MESSAGES, List.of(), List.of(), new Times(0, 1, 1));

    private static final long DAY_MILLIS = 86_400_000;

    public enum Unit {
        MESSAGES,
        PER_SECOND,
        MILLISECONDS,
        /// A measurement of any sign. Its axis follows the values instead of starting at 0.
        VALUE;

        String format(@Nullable Double value) {
            if (value == null) {
                return Figures.UNKNOWN;
            }
            return switch (this) {
                case MESSAGES -> Figures.count(Math.round(value));
                case PER_SECOND -> Figures.rate(value) + "/s";
                case MILLISECONDS -> Figures.span(Math.round(value));
                case VALUE -> TopicText.number(value);
            };
        }
    }

    public enum Style {
        LINE,
        /// A line with a light shade below it.
        AREA,
        /// A darker shade without a line, for a part of an [#AREA].
        PART,
        /// A bar for the step that begins at the sample, stacked on those of the earlier series. Not mixed with others.
        BAR
    }

    /// @param color a theme token
    /// @param values from old to new; null is a gap
    public record Series(String name, String color, List<@Nullable Double> values, Style style) {
        public Series {
            values = Collections.unmodifiableList(new ArrayList<>(values));
        }

        @Nullable
        Double value(int stepsAgo) {
            int index = values.size() - 1 - stepsAgo;
            return index < 0 || index >= values.size() ? null : values.get(index);
        }

        double maximum() {
            return known().max().orElse(0);
        }

        DoubleStream known() {
            return values.stream().flatMap(Stream::ofNullable).mapToDouble(Double::doubleValue);
        }
    }

    public record Event(long atMillis, String text) {}

    /// @param endMillis the time of the newest sample
    /// @param rangeMillis the length of the time axis, which the samples need not fill
    public record Times(long endMillis, long stepMillis, long rangeMillis) {}

    public ChartData {
        series = List.copyOf(series);
        events = events.stream()
                .sorted(Comparator.comparingLong(Event::atMillis))
                .toList();
    }

    int samples() {
        return series.stream().mapToInt(line -> line.values().size()).max().orElse(0);
    }

    boolean hasBars() {
        return !series.isEmpty() && series.getFirst().style() == Style.BAR;
    }

    /// Where a sample is drawn, which for a bar is its middle.
    long centerOf(int stepsAgo) {
        return timeOf(stepsAgo) + (hasBars() ? times.stepMillis() / 2 : 0);
    }

    private double sum(int stepsAgo) {
        return series.stream()
                .mapToDouble(line -> Objects.requireNonNullElse(line.value(stepsAgo), 0.0))
                .sum();
    }

    double maximum() {
        if (hasBars()) {
            return IntStream.range(0, samples()).mapToDouble(this::sum).max().orElse(0);
        }
        return series.stream().mapToDouble(Series::maximum).max().orElse(0);
    }

    long timeOf(int stepsAgo) {
        return times.endMillis() - stepsAgo * times.stepMillis();
    }

    /// The sample nearest to a time.
    int stepsAgo(long atMillis) {
        double exact = (times.endMillis() - atMillis) / (double) times.stepMillis();
        long steps = Math.round(hasBars() ? Math.ceil(exact) : exact);
        return Math.clamp(steps, 0, Math.max(0, samples() - 1));
    }

    /// The time axis. It extends past the newest sample to events of the step that is not complete yet.
    TimeAxis axis() {
        long end = events.isEmpty()
                ? times.endMillis()
                : Math.max(times.endMillis(), events.getLast().atMillis());
        return new TimeAxis(times.endMillis() - times.rangeMillis(), hasBars() ? end + times.stepMillis() : end);
    }

    /// The events nearest to the samples from `newest` to `oldest`, both inclusive and in steps ago.
    List<Event> eventsAt(int newest, int oldest) {
        return events.stream()
                .filter(event -> stepsAgo(event.atMillis()) >= newest && stepsAgo(event.atMillis()) <= oldest)
                .toList();
    }

    String timeText(long atMillis) {
        return times.rangeMillis() >= DAY_MILLIS ? Figures.day(atMillis) : Figures.time(atMillis);
    }

    /// One sentence for each series, for screen readers.
    String summary() {
        return series.isEmpty()
                ? t("chart.nothing")
                : series.stream().map(this::summary).collect(Collectors.joining(" "));
    }

    private String summary(Series line) {
        int[] known = IntStream.range(0, line.values().size())
                .filter(stepsAgo -> line.value(stepsAgo) != null)
                .toArray();
        if (known.length == 0) {
            return t("chart.unknown", line.name());
        }
        int oldest = known[known.length - 1];
        return t(
                "chart.went",
                line.name(),
                unit.format(line.value(oldest)),
                timeText(timeOf(oldest)),
                unit.format(line.value(known[0])),
                timeText(timeOf(known[0])),
                unit.format(line.maximum()));
    }

    /// The samples as a table, the newest first.
    Facts facts() {
        List<Facts.Column> columns = new ArrayList<>();
        columns.add(Facts.Column.text(t("chart.time"), 110));
        series.forEach(line -> columns.add(Facts.Column.figure(line.name(), 90)));
        if (!events.isEmpty()) {
            columns.add(Facts.Column.text(t("chart.events"), 220));
        }
        return new Facts(columns, samples(), this::row);
    }

    private List<String> row(int stepsAgo) {
        List<String> row = new ArrayList<>();
        row.add(timeText(timeOf(stepsAgo)));
        series.forEach(line -> row.add(unit.format(line.value(stepsAgo))));
        if (!events.isEmpty()) {
            row.add(eventsAt(stepsAgo, stepsAgo).stream().map(Event::text).collect(Collectors.joining(", ")));
        }
        return row;
    }
}
