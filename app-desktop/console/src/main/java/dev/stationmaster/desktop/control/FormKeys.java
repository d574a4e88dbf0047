package dev.stationmaster.desktop.control;

import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.Button;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// The keys of a form with text areas: Tab leaves them, and Ctrl+Enter (Cmd+Enter on macOS) submits.
public final class FormKeys {
    private FormKeys() {}

    public static void install(Node form, Button submit) {
        form.addEventFilter(KeyEvent.KEY_PRESSED, key -> {
            if (key.getCode() == KeyCode.ENTER && key.isShortcutDown()) {
                key.consume();
                submit.fire();
            } else if (key.getCode() == KeyCode.TAB && key.getTarget() instanceof TextArea area) {
                key.consume();
                area.requestFocusTraversal(key.isShiftDown() ? TraversalDirection.PREVIOUS : TraversalDirection.NEXT);
            }
        });
    }
}
