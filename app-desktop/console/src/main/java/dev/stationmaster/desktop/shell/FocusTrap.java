package dev.stationmaster.desktop.shell;

import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.TraversalDirection;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Makes Tab and Shift+Tab wrap around inside a dialog, so that they do not reach the controls that it covers.
final class FocusTrap {
    private FocusTrap() {}

    static void install(Parent dialog) {
        dialog.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.TAB && tryWrap(dialog, event.isShiftDown())) {
                event.consume();
            }
        });
    }

    private static boolean tryWrap(Parent dialog, boolean isBackward) {
        List<Node> stops =
                isBackward ? stops(dialog).toList().reversed() : stops(dialog).toList();
        if (stops.isEmpty() || !stops.getLast().equals(dialog.getScene().getFocusOwner())) {
            return false;
        }
        stops.getFirst().requestFocus();
        if (stops.size() > 1) {
            // Only a traversal shows the focus ring.
            stops.get(1).requestFocusTraversal(isBackward ? TraversalDirection.NEXT : TraversalDirection.PREVIOUS);
        }
        return true;
    }

    private static Stream<Node> stops(Node node) {
        if (!node.isVisible() || node.isDisabled()) {
            return Stream.empty();
        }
        if (node.isFocusTraversable()) {
            return Stream.of(node);
        }
        return node instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream().flatMap(FocusTrap::stops)
                : Stream.empty();
    }
}
