package dev.stationmaster.desktop.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.PasswordStore;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.application.ColorScheme;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.TraversalDirection;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/// Operates a [ConsoleWindow] that is not shown, with passwords stored in memory.
public final class WindowDriver implements AutoCloseable {
    public final Map<String, String> passwords = new ConcurrentHashMap<>();
    public final ObjectProperty<ColorScheme> scheme = new SimpleObjectProperty<>(ColorScheme.LIGHT);
    public final ConsoleWindow window;

    public WindowDriver(LocalCluster local, Path preferences) throws Exception {
        FxToolkit.registerPrimaryStage();
        window = Camera.onFx(
                () -> new ConsoleWindow(local, Preferences.read(preferences), new MemoryStore(), scheme, 1024, 700));
        run(() -> window.start(Optional.empty()));
    }

    public void run(Runnable action) throws Exception {
        Camera.onFx(Executors.callable(action));
    }

    /// Returns the visible node with an ID, or null.
    public Node find(String id) throws Exception {
        return Camera.onFx(() -> visibleNodes()
                .filter(node -> id.equals(node.getId()))
                .findFirst()
                .orElse(null));
    }

    public void press(String id) throws Exception {
        run(((ButtonBase) awaitEnabled(id))::fire);
    }

    public void type(String id, String text) throws Exception {
        TextInputControl field = (TextInputControl) awaitEnabled(id);
        run(() -> field.setText(text));
    }

    /// Refreshes until a label contains the text.
    public void awaitText(String text) {
        await().pollInterval(Duration.ofMillis(100))
                .atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> {
                    run(window::tick);
                    assertThat(text()).contains(text);
                });
    }

    public String text() throws Exception {
        return Camera.onFx(() -> visibleNodes()
                .filter(Labeled.class::isInstance)
                .map(node -> ((Labeled) node).getText())
                .collect(Collectors.joining("\n")));
    }

    /// Checks the text of the open dialog, and that Tab reaches each of its controls.
    public void auditDialog() throws Exception {
        run(() -> {
            var _ = visibleNodes();
            Node dialog = window.desk().dialogs().node();
            assertThat(TextAudit.faults(window.scene().getRoot(), dialog)).isEmpty();
            List<Node> controls = TextAudit.visibleNodes(dialog)
                    .filter(node ->
                            (node instanceof ButtonBase || node instanceof TextInputControl) && !node.isDisabled())
                    .toList();
            controls.getFirst().requestFocus();
            Set<Node> reached = new HashSet<>();
            while (reached.add(window.scene().getFocusOwner())) {
                window.scene().getFocusOwner().requestFocusTraversal(TraversalDirection.NEXT);
            }
            assertThat(reached).containsAll(controls);
        });
    }

    private Node awaitEnabled(String id) {
        return await(id)
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofSeconds(90))
                .until(() -> find(id), node -> node != null && !node.isDisabled());
    }

    private Stream<Node> visibleNodes() {
        window.scene().getRoot().applyCss();
        window.scene().getRoot().layout();
        return TextAudit.visibleNodes(window.scene().getRoot());
    }

    @Override
    public void close() {
        WaitForAsyncUtils.asyncFx(() -> {
            window.close();
            Figures.setZone(Optional.empty());
        });
        WaitForAsyncUtils.waitForFxEvents();
    }

    private final class MemoryStore implements PasswordStore {
        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public Optional<String> read(String account) {
            return Optional.ofNullable(passwords.get(account));
        }

        @Override
        public boolean tryWrite(String account, String password) {
            passwords.put(account, password);
            return true;
        }

        @Override
        public void delete(String account) {
            passwords.remove(account);
        }
    }
}
