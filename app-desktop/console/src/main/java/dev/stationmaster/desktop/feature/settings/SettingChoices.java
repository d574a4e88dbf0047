package dev.stationmaster.desktop.feature.settings;

import dev.stationmaster.desktop.live.Lifetime;
import java.util.function.Consumer;
import javafx.scene.control.ToggleButton;
import org.controlsfx.control.SegmentedButton;

/// The values of a setting as a row of buttons, of which one is selected.
final class SettingChoices<T> extends SegmentedButton {
    private final Lifetime life;
    private final T current;
    private final Consumer<T> apply;

    SettingChoices(Lifetime life, T current, Consumer<T> apply) {
        this.life = life;
        this.current = current;
        this.apply = apply;
    }

    void add(String id, String text, T value) {
        ToggleButton button = new ToggleButton(text);
        button.setId(id);
        button.setSelected(value.equals(current));
        button.setOnAction(_ -> button.setSelected(true));
        // Arrow keys select a button of a toggle group without firing it.
        life.onChange(button.selectedProperty(), () -> {
            if (button.isSelected()) {
                apply.accept(value);
            }
        });
        getButtons().add(button);
    }
}
