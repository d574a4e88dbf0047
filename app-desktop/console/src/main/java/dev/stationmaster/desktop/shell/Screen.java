package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.live.LiveModel;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Region;

/// What fills the middle of the window at a place. Only the screen that is seen is refreshed.
public interface Screen {
    Region node();

    /// The models to refresh while this screen is seen.
    default List<LiveModel<?>> live() {
        return List.of();
    }

    /// What can be done here now, for keys and palette.
    default List<Deed> deeds() {
        return List.of();
    }

    /// Whether it is refreshed while no cluster is connected, too.
    default boolean worksOffline() {
        return false;
    }

    /// The field that [#find] focuses and [#escape] clears, unless they are overridden.
    default Optional<TextInputControl> filterField() {
        return Optional.empty();
    }

    /// Focuses the filter of this screen, if it has one.
    default void find() {
        filterField().ifPresent(TextInputControl::requestFocus);
    }

    /// Closes or cancels the nearest thing; false when there is nothing to close.
    default boolean escape() {
        Optional<TextInputControl> filled = filterField().filter(field -> field.getLength() > 0);
        filled.ifPresent(TextInputControl::clear);
        return filled.isPresent();
    }
}
