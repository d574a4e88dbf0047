package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.live.Lifetime;
import java.util.List;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.TraversalDirection;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// Keeps the focus inside a dialog, so that no key reaches the controls that it covers.
final class FocusTrap {
    private FocusTrap() {}

    static void install(Parent dialog) {
        dialog.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.TAB && tryWrap(dialog, event.isShiftDown())) {
                event.consume();
            }
        });
    }

    /// Takes the focus back when an arrow key or the covered screen moves it out.
    static void hold(Parent dialog, Lifetime shown) {
        Scene scene = dialog.getScene();
        if (scene == null) {
            return;
        }
        // Later, because the focus cannot be moved while it is changing.
        shown.onEnd(scene.focusOwnerProperty()
                .subscribe((previous, _) -> Platform.runLater(() -> {
                    if (!shown.hasEnded() && !isInAnyDialog(scene.getFocusOwner())) {
                        stops(dialog)
                                .filter(stop -> stop.equals(previous))
                                .findFirst()
                                .orElse(dialog)
                                .requestFocus();
                    }
                }))::unsubscribe);
    }

    /// A dialog of the window can cover one of a screen.
    private static boolean isInAnyDialog(@Nullable Node node) {
        return node != null && (node.getStyleClass().contains("dialog-layer") || isInAnyDialog(node.getParent()));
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

    /// The nodes that Tab reaches, in its order.
    static Stream<Node> stops(Node node) {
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
