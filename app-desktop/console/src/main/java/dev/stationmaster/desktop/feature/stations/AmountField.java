package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.engine.input.InvalidInputException;
import java.util.List;
import java.util.Locale;
import javafx.beans.Observable;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;

/// A duration, size or count, with a choice of units.
final class AmountField {
    private final String name;
    private final TextField number = new TextField();
    private final ComboBox<Unit> unit = new ComboBox<>();
    private final HBox node = Labels.row(8, number, unit);

    /// @param name what it is an amount of, for those who do not see it and for what is wrong with it
    AmountField(String id, String name) {
        this.name = name;
        number.setId(id);
        number.setPrefColumnCount(8);
        number.setAccessibleText(name);
        unit.setId(id + "-unit");
        unit.setAccessibleText(t("unit.of", name));
        unit.setConverter(Labels.choices(each -> t("unit." + each.name().toLowerCase(Locale.ROOT))));
        unit.disableProperty().bind(number.textProperty().map(TypedAmount::hasUnit));
    }

    HBox node() {
        return node;
    }

    /// Shows an amount in the largest unit that leaves a whole number.
    void show(long amount, List<Unit> units) {
        Unit best = largestWhole(amount, units);
        unit.getItems().setAll(units);
        unit.setValue(best);
        unit.setVisible(units.size() > 1);
        number.setText(String.valueOf(amount / best.size));
    }

    /// Shows a limit, where an empty field means none.
    ///
    /// @param amount 0 for none
    /// @param usual the unit that is offered for an empty field
    void showLimit(long amount, List<Unit> units, Unit usual) {
        show(amount, units);
        number.setPromptText(t("stream.unlimited"));
        if (amount == 0) {
            number.clear();
            unit.setValue(usual);
        }
    }

    /// As [#amount], and 0 for an empty field.
    long limit() {
        return number.getText().isBlank() ? 0 : amount();
    }

    /// Milliseconds, messages or bytes.
    ///
    /// @throws InvalidInputException with what is wrong, for the user
    long amount() {
        return TypedAmount.parse(
                name, number.getText().strip(), unit.getValue(), unit.getItems().getFirst());
    }

    /// As the command line takes it: `7d`.
    String words() {
        long amount = amount();
        Unit best = largestWhole(amount, unit.getItems());
        return amount / best.size + best.word;
    }

    List<Observable> observed() {
        return List.of(number.textProperty(), unit.valueProperty());
    }

    private static Unit largestWhole(long amount, List<Unit> units) {
        return units.reversed().stream()
                .filter(each -> amount % each.size == 0)
                .findFirst()
                .orElse(units.getFirst());
    }
}
