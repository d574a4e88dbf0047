package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.engine.input.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;

/// For how long a station keeps messages, and their ids.
final class KeepingFields {
    static final String BY_AGE = "message_age_sec";
    private static final String WHEN_ACKED = "ack_based";
    private static final long MILLIS = 1_000;
    static final long WEEK_SECONDS = 7 * 24 * 3_600;
    private static final long USUAL_MESSAGES = 1_000_000;
    private static final long USUAL_BYTES = 1_000_000_000;

    private final ComboBox<String> type = new ComboBox<>();
    private final AmountField kept;
    private final AmountField window;

    /// @param id begins the ids of the fields
    /// @param types of retention that can be chosen
    KeepingFields(String id, List<String> types, String now, long value, long windowMillis) {
        kept = new AmountField(id + "-retention-value", t("create.retention"));
        window = new AmountField(id + "-window", t("create.window"));
        type.setId(id + "-retention");
        type.setAccessibleText(t("create.retention"));
        type.setConverter(Labels.choices(kind -> t("create.retention." + kind)));
        type.getItems().setAll(types);
        type.setValue(now);
        show(now, value);
        window.show(windowMillis, Unit.WINDOW);
        type.setOnAction(event -> show(type.getValue(), usual(type.getValue())));
    }

    private static long usual(String type) {
        return switch (type) {
            case "messages" -> USUAL_MESSAGES;
            case "bytes" -> USUAL_BYTES;
            default -> WEEK_SECONDS;
        };
    }

    private void show(String of, long value) {
        kept.show(of.equals(BY_AGE) ? value * MILLIS : value, Unit.of(of));
        kept.node().setVisible(!of.equals(WHEN_ACKED));
    }

    boolean shows(String retentionType, long value) {
        try {
            return type().equals(retentionType) && value() == value;
        } catch (InvalidInputException _) {
            return false;
        }
    }

    void set(String retentionType, long value) {
        type.setValue(retentionType);
        show(retentionType, value);
    }

    Node retention() {
        return Labels.row(8, type, kept.node());
    }

    Node window() {
        return window.node();
    }

    String type() {
        return type.getValue();
    }

    /// Seconds, messages or bytes.
    ///
    /// @throws InvalidInputException with what is wrong, for the user
    long value() {
        return type().equals(BY_AGE) ? kept.amount() / MILLIS : kept.amount();
    }

    /// @throws InvalidInputException with what is wrong, for the user
    long windowMillis() {
        return window.amount();
    }

    /// The retention as the command line takes it: `age=7d`.
    String words() {
        return switch (type()) {
            case BY_AGE -> "age=" + kept.words();
            case WHEN_ACKED -> "acked";
            default -> type() + "=" + kept.words();
        };
    }

    String windowWords() {
        return window.words();
    }

    List<Observable> observed() {
        List<Observable> all = new ArrayList<>(kept.observed());
        all.addAll(window.observed());
        all.add(type.valueProperty());
        return all;
    }
}
