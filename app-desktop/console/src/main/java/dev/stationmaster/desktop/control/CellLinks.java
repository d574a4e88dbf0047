package dev.stationmaster.desktop.control;

import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;

/// Table cells whose text is a link. A button in the cell would be replaced, and lose the focus, at each refresh.
public final class CellLinks {
    private static final PseudoClass LINK = PseudoClass.getPseudoClass("link");

    private CellLinks() {}

    /// Call whenever the cell is drawn, because cells are reused.
    public static <T> void set(TableCell<T, T> cell, boolean isLink, Consumer<T> open) {
        cell.pseudoClassStateChanged(LINK, isLink);
        cell.setOnMouseClicked(event -> {
            if (isLink && !cell.isEmpty() && event.getButton() == MouseButton.PRIMARY) {
                open.accept(cell.getItem());
            }
        });
    }

    /// Follows the link of the selected row when Enter is pressed.
    public static <T> void onEnter(TableView<T> table, Consumer<T> open) {
        table.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            T selected = table.getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && selected != null) {
                event.consume();
                open.accept(selected);
            }
        });
    }
}
