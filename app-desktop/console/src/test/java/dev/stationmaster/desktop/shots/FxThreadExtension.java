package dev.stationmaster.desktop.shots;

import java.util.concurrent.Callable;
import java.util.function.Predicate;
import javafx.scene.Node;
import org.hamcrest.Matcher;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.service.query.NodeQuery;
import org.testfx.util.WaitForAsyncUtils;

/// TestFX's extension, with a robot that searches the scene graph on the JavaFX thread. TestFX itself searches on the
/// calling thread, and fails if a layout pass or a finished task changes the graph at the same time.
public final class FxThreadExtension extends ApplicationExtension {
    @Override
    public NodeQuery lookup(String query) {
        return onFxThread(() -> super.lookup(query));
    }

    @Override
    public <T extends Node> NodeQuery lookup(Matcher<T> matcher) {
        return onFxThread(() -> super.lookup(matcher));
    }

    @Override
    public <T extends Node> NodeQuery lookup(Predicate<T> predicate) {
        return onFxThread(() -> super.lookup(predicate));
    }

    /// Runs at once on the JavaFX thread, and waits for that thread on any other.
    private static NodeQuery onFxThread(Callable<NodeQuery> search) {
        return WaitForAsyncUtils.waitFor(WaitForAsyncUtils.asyncFx(search));
    }
}
