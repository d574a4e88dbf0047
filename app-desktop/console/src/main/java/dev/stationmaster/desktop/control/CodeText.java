package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.CodeRows.Place;
import java.util.List;
import javafx.scene.layout.StackPane;

/// Read-only text of any size, which can be selected, searched, folded and copied.
///
/// JavaFX keeps the paragraph that it styled last in a static field, and with it all ancestors of that paragraph. The
/// text area is therefore detached from this pane while it is in no scene, so that its screen can be collected.
public final class CodeText extends StackPane {
    private final CodeAreaPane area;

    public CodeText(String id, String accessibleText) {
        area = new CodeAreaPane(id, accessibleText);
        getChildren().add(area);
        sceneProperty().subscribe((_, scene) -> {
            if (scene == null) {
                getChildren().clear();
            } else if (getChildren().isEmpty()) {
                getChildren().add(area);
            }
        });
    }

    /// Shows another text, from its beginning.
    public void show(CodeRows next) {
        area.show(next);
    }

    /// The rows that are not folded away.
    public List<String> shown() {
        return area.shown();
    }

    /// Marks where a text was found.
    public void mark(List<Place> places, int length) {
        area.mark(places, length);
    }

    /// Goes to one of the marked places, and unfolds the block that hides it.
    public void select(int hit) {
        area.select(hit);
    }
}
