package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.shots.Camera;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Sends key events to whatever has the focus in an [OffscreenConsole], as a user without a mouse does.
public record Keyboard(OffscreenConsole console) {
    public void press(KeyCode key) throws Exception {
        console.act(() -> send(key, false));
    }

    public void shortcut(KeyCode key) throws Exception {
        console.act(() -> send(key, true));
    }

    /// Replaces the text of the focused field.
    public void type(String text) throws Exception {
        console.act(() -> {
            send(KeyCode.A, true);
            focused()
                    .fireEvent(
                            new KeyEvent(KeyEvent.KEY_TYPED, text, "", KeyCode.UNDEFINED, false, false, false, false));
        });
    }

    /// Presses Tab until the node has the focus, and fails if it never does.
    public void tabTo(String id) throws Exception {
        console.act(() -> {
            Set<Node> visited = new HashSet<>();
            while (!id.equals(focused().getId()) && visited.add(focused())) {
                send(KeyCode.TAB, false);
            }
        });
        assertThat(focusedId()).as("reached by Tab").isEqualTo(id);
    }

    /// Tabs to a button and presses it.
    public void activate(String id) throws Exception {
        tabTo(id);
        press(KeyCode.SPACE);
    }

    /// Runs the first match of the command palette.
    public void runCommand(String text) throws Exception {
        shortcut(KeyCode.K);
        type(text);
        press(KeyCode.ENTER);
    }

    public String focusedId() throws Exception {
        return Camera.onFx(() -> focused().getId());
    }

    private void send(KeyCode key, boolean isShortcut) {
        boolean isMac = System.getProperty("os.name").startsWith("Mac");
        Node target = focused();
        Stream.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)
                .forEach(type -> target.fireEvent(
                        new KeyEvent(type, "", "", key, false, isShortcut && !isMac, false, isShortcut && isMac)));
    }

    /// Without a window, the scene does not move the focus from a node that is gone or disabled.
    private Node focused() {
        Node owner = console.shell().getScene().getFocusOwner();
        if (owner == null || owner.getScene() == null || owner.isDisabled()) {
            console.shell().lookup("#nav-cluster").requestFocus();
        }
        return console.shell().getScene().getFocusOwner();
    }
}
