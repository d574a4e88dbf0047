package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.control.CanvasControl;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Makes Down move the focus from a text field to the next table of the page, or to the next diagram if there is none.
final class FilterExit {
    private FilterExit() {}

    static void install(Parent page) {
        page.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.DOWN
                    && !event.isShiftDown()
                    && event.getTarget() instanceof TextField field) {
                results(page, field).ifPresent(results -> {
                    focus(results);
                    event.consume();
                });
            }
        });
    }

    private static Optional<Node> results(Parent page, TextField field) {
        List<Node> following =
                FocusTrap.stops(page).dropWhile(node -> !node.equals(field)).toList();
        return following.stream()
                .filter(TableView.class::isInstance)
                .findFirst()
                .or(() -> following.stream().filter(FilterExit::isInDiagram).findFirst());
    }

    private static boolean isInDiagram(Node node) {
        return node instanceof CanvasControl || (node.getParent() != null && isInDiagram(node.getParent()));
    }

    private static void focus(Node results) {
        results.requestFocus();
        if (results instanceof TableView<?> table && table.getSelectionModel().isEmpty()) {
            table.getSelectionModel().selectFirst();
        }
    }
}
