package dev.stationmaster.desktop.shell;

import java.util.Set;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.util.Subscription;

/// Scrolls a dialog to the error that follows its submission. Errors that appear during typing leave the view alone.
final class ErrorReveal {
    private static final Set<String> STYLES = Set.of("tone-text-bad", "tone-text-warn");

    private final OverflowPane body;
    private Subscription errors = Subscription.EMPTY;

    private ErrorReveal(OverflowPane body) {
        this.body = body;
    }

    static void install(Node dialog, Node buttons, OverflowPane body) {
        ErrorReveal reveal = new ErrorReveal(body);
        dialog.addEventFilter(KeyEvent.KEY_PRESSED, _ -> reveal.stopWatching());
        dialog.addEventFilter(ActionEvent.ACTION, event -> {
            if (event.getTarget() instanceof Node source
                    && (source instanceof TextField || buttons.equals(source.getParent()))) {
                reveal.watch();
            }
        });
    }

    private void watch() {
        stopWatching();
        for (Node node : body.lookupAll(".label")) {
            if (node instanceof Labeled error && error.getStyleClass().stream().anyMatch(STYLES::contains)) {
                errors = errors.and(error.textProperty().subscribe(text -> {
                    if (text != null && !text.isEmpty()) {
                        body.revealAfterLayout(error);
                    }
                }));
            }
        }
    }

    private void stopWatching() {
        errors.unsubscribe();
        errors = Subscription.EMPTY;
    }
}
