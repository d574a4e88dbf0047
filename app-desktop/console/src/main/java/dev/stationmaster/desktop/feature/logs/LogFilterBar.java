package dev.stationmaster.desktop.feature.logs;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.place.Place;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;

/// The controls that select log records.
final class LogFilterBar {
    /// How far after an event its records reach.
    private static final Duration AFTER_EVENT = Duration.ofSeconds(30);

    private enum Period {
        ALL(Duration.ZERO),
        QUARTER(Duration.ofMinutes(15)),
        HOUR(Duration.ofHours(1)),
        DAY(Duration.ofDays(1)),
        EVENT(Duration.ofMinutes(5));

        private final Duration length;

        Period(Duration length) {
            this.length = length;
        }
    }

    private final ComboBox<String> process = new ComboBox<>();
    private final ComboBox<LogLevel> level = new ComboBox<>();
    private final ComboBox<Period> period = new ComboBox<>();
    private final TextField text = Labels.filterField("logs-text", t("logs.filter.text"), 170);
    private final long eventMillis;

    LogFilterBar(Place.Logs place) {
        eventMillis = place.atMillis();
        setUp(process, "process", Stream.of("", place.process()).distinct().toList(), LogFilterBar::label);
        process.setValue(place.process());
        setUp(level, "level", List.of(LogLevel.values()), choice -> t("logs.level." + choice.id()));
        level.setValue(LogLevel.INFO);
        setUp(
                period,
                "period",
                Stream.of(Period.values())
                        .filter(choice -> choice != Period.EVENT || eventMillis > 0)
                        .toList(),
                choice -> t("logs.period." + choice.name().toLowerCase(Locale.ROOT), Figures.time(eventMillis)));
        period.setValue(eventMillis > 0 ? Period.EVENT : Period.ALL);
    }

    private static <T> void setUp(ComboBox<T> box, String name, List<T> choices, Function<T, String> labels) {
        box.setId("logs-" + name);
        box.setAccessibleText(t("logs.filter." + name));
        box.setConverter(Labels.choices(labels));
        box.getItems().setAll(choices);
    }

    static String label(String process) {
        return process.startsWith("node-")
                ? t("logs.process.node", process.substring("node-".length()))
                : t("logs.process." + (process.isEmpty() ? "all" : process));
    }

    Node[] nodes() {
        return new Node[] {process, level, period, text};
    }

    /// @param onTyped runs at each change of the text, `onChosen` at each other change
    void onChange(Lifetime life, Runnable onChosen, Runnable onTyped) {
        Stream.of(process, level, period).forEach(box -> life.onChange(box.valueProperty(), onChosen));
        life.onChange(text.textProperty(), onTyped);
    }

    LogFilter filter(long nowMillis) {
        Period chosen = period.getValue();
        long end = chosen == Period.EVENT ? eventMillis : nowMillis;
        return new LogFilter(
                process.getValue().isEmpty() ? Set.of() : Set.of(process.getValue()),
                level.getValue(),
                text.getText().strip(),
                chosen == Period.ALL ? 0 : end - chosen.length.toMillis(),
                chosen == Period.EVENT ? end + AFTER_EVENT.toMillis() : Long.MAX_VALUE);
    }

    /// The time of the event whose records are shown; 0 if there is none.
    long eventMillis() {
        return period.getValue() == Period.EVENT ? eventMillis : 0;
    }

    void offer(List<String> processes) {
        processes.stream().filter(name -> !process.getItems().contains(name)).forEach(process.getItems()::add);
    }

    void clear() {
        process.setValue("");
        level.setValue(LogLevel.DEBUG);
        period.setValue(Period.ALL);
        text.clear();
    }

    void focus() {
        text.requestFocus();
    }
}
