package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.live.LiveModel;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// A screen that shows one model in a column of parts.
public abstract class ModelScreen<M extends LiveModel<?>> implements Screen {
    protected final M model;
    protected final VBox root = new VBox(12);

    /// @param name the root gets the ID `screen-NAME`
    protected ModelScreen(String name, M model) {
        this.model = model;
        root.setId("screen-" + name);
    }

    @Override
    public final Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }
}
