package dev.stationmaster.desktop.control;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javafx.beans.Observable;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.text.Text;
import javafx.util.Subscription;

/// Counts the changes of visible nodes that make JavaFX repaint them, by the line that made each. Confined to the FX
/// thread.
public final class SceneChanges {
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<Subscription> subscriptions = new ArrayList<>();

    public SceneChanges(Node root) {
        watch(root);
    }

    public Map<String, Integer> stop() {
        subscriptions.forEach(Subscription::unsubscribe);
        return counts;
    }

    private void watch(Node node) {
        watchValue("visibility", node.visibleProperty());
        if (!node.isVisible()) {
            return;
        }
        watchList("style classes", node.getStyleClass());
        watchValue("bounds", node.layoutBoundsProperty());
        switch (node) {
            case Parent parent -> {
                watchList("children", parent.getChildrenUnmodifiable());
                parent.getChildrenUnmodifiable().forEach(this::watch);
            }
            case Text text -> watchValue("text", text.textProperty());
            case Sheet sheet -> watchDrawing(sheet);
            default -> {}
        }
    }

    /// Each drawing starts by resetting the transform.
    private void watchDrawing(Sheet sheet) {
        sheet.getGraphicsContext2D().setTransform(0, 0, 0, 0, 0, 0);
        String name = "drawing of " + sheet.getParent().getClass().getSimpleName();
        subscriptions.add(() -> {
            if (sheet.getGraphicsContext2D().getTransform().getMxx() != 0) {
                counts.merge(name, 1, Integer::sum);
            }
        });
    }

    private void watchValue(String kind, ObservableValue<?> value) {
        subscriptions.add(value.subscribe((_, _) -> count(kind)));
    }

    private void watchList(String kind, Observable list) {
        subscriptions.add(list.subscribe(() -> count(kind)));
    }

    private void count(String kind) {
        List<String> callers = StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getClassName().startsWith("dev.stationmaster.")
                                && !frame.getClassName().equals(SceneChanges.class.getName()))
                        .limit(2)
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                        .toList());
        counts.merge(kind + " " + callers, 1, Integer::sum);
    }
}
