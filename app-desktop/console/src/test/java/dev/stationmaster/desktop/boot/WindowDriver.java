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
import java.util.LinkedHashSet;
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
import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/// Operates a [ConsoleWindow] by keyboard, with passwords stored in memory. The window is not shown and has the
/// smallest
/// supported size. Each step checks the open dialog and the remote stripe for truncated text.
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

    /// Tabs to a button and presses Space.
    public void press(String id) throws Exception {
        tabTo(id);
        run(() -> stroke(KeyCode.SPACE, false));
    }

    /// Tabs to a field and replaces its text.
    public void type(String id, String text) throws Exception {
        TextInputControl field = (TextInputControl) tabTo(id);
        run(() -> {
            field.selectAll();
            field.fireEvent(new KeyEvent(KeyEvent.KEY_TYPED, text, "", KeyCode.UNDEFINED, false, false, false, false));
        });
    }

    public void press(KeyCode key) throws Exception {
        run(() -> stroke(key, false));
    }

    public String focusedId() throws Exception {
        return Camera.onFx(() -> window.scene().getFocusOwner().getId());
    }

    public Node tabTo(String id) throws Exception {
        Node target = awaitEnabled(id);
        auditText();
        Set<Node> reached = new LinkedHashSet<>();
        run(() -> {
            Node focused = window.scene().getFocusOwner();
            if (focused == null || focused.getScene() == null) {
                // A window that is shown does this by itself.
                window.scene().getRoot().lookup("#cluster-badge").requestFocus();
            }
            while (reached.add(window.scene().getFocusOwner()) && !reached.contains(target)) {
                stroke(KeyCode.TAB, false);
            }
        });
        assertThat(reached).as("Tab stops").contains(target);
        return target;
    }

    private void stroke(KeyCode key, boolean isShiftDown) {
        Node focused = window.scene().getFocusOwner();
        Stream.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)
                .forEach(type -> focused.fireEvent(new KeyEvent(type, "", "", key, isShiftDown, false, false, false)));
    }

    /// Refreshes until a label contains the text.
    public void awaitText(String text) throws Exception {
        await().pollInterval(Duration.ofMillis(100))
                .atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> {
                    run(window::tick);
                    assertThat(text()).contains(text);
                });
        auditText();
    }

    public String text() throws Exception {
        return Camera.onFx(() -> visibleNodes()
                .filter(Labeled.class::isInstance)
                .map(node -> ((Labeled) node).getText())
                .collect(Collectors.joining("\n")));
    }

    /// Checks that Tab and Shift+Tab reach each control of the open dialog, and nothing behind it.
    public void auditDialog() throws Exception {
        auditText();
        for (boolean isBackward : List.of(false, true)) {
            Set<Node> reached = new HashSet<>();
            List<Node> inside = Camera.onFx(() -> {
                while (reached.add(window.scene().getFocusOwner())) {
                    stroke(KeyCode.TAB, isBackward);
                }
                return TextAudit.visibleNodes(dialogs().getLast())
                        .filter(node -> node.isFocusTraversable() && !node.isDisabled())
                        .toList();
            });
            assertThat(reached).containsExactlyInAnyOrderElementsOf(inside);
        }
    }

    /// Checks the part of the window with an ID for truncated text.
    public void auditText(String id) throws Exception {
        Node part = find(id);
        assertThat(Camera.onFx(() -> TextAudit.faults(window.scene().getRoot(), part)))
                .isEmpty();
    }

    private void auditText() throws Exception {
        assertThat(Camera.onFx(() -> Stream.concat(
                                dialogs().stream(), visibleNodes().filter(node -> "remote-stripe".equals(node.getId())))
                        .flatMap(part -> TextAudit.faults(window.scene().getRoot(), part).stream())
                        .toList()))
                .isEmpty();
    }

    private List<Node> dialogs() {
        return visibleNodes()
                .filter(node -> node.getStyleClass().contains("dialog"))
                .toList();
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
