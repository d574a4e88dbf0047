package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.live.Lifetime;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Dialogs inside the window: one at a time, closed by Esc, with the focus where it does no harm.
public final class DialogService {
    /// Taken from the padding of the dialog.
    private static final double SCROLL_BAR_GUTTER = 16;

    private final StackPane layer = new StackPane();
    private @Nullable Node focusBefore;
    private String remoteHost = "";
    private Lifetime shown = new Lifetime();
    private Lifetime next = new Lifetime();

    public DialogService() {
        layer.getStyleClass().add("dialog-layer");
        layer.setVisible(false);
        layer.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                close();
                event.consume();
            }
        });
        FocusTrap.install(layer);
    }

    /// Makes every confirmation one level stricter, and names the host in it.
    public void setRemoteHost(String host) {
        remoteHost = host;
    }

    /// For an action that needs no further question on a local cluster. On a remote one, asks for the host name.
    public void confirmHostIfRemote(String title, String consequence, String verb, Runnable action) {
        if (remoteHost.isEmpty()) {
            action.run();
        } else {
            askTyped(title, paragraph(consequence), remoteHost, verb, action);
        }
    }

    /// For an action that can be undone: runs it at once on a local cluster, and asks first on a remote one.
    void confirmIfRemote(String title, String verb, Runnable action) {
        if (remoteHost.isEmpty()) {
            action.run();
        } else {
            ask(title, t("remote.confirm.undo", remoteHost), verb, action);
        }
    }

    public Region node() {
        return layer;
    }

    public boolean open() {
        return layer.isVisible();
    }

    /// The lifetime of the dialog that [#show] shows next, which ends when that dialog is closed or replaced. With the
    /// lifetime of its screen, a dialog would stay in memory until the screen is left.
    public Lifetime nextLifetime() {
        return next;
    }

    /// Shows a dialog with a body and buttons of its own; the first focus goes to `focus`.
    public void show(String title, Node body, Node focus, Node... buttons) {
        if (!open()) {
            focusBefore = layer.getScene() == null ? null : layer.getScene().getFocusOwner();
        }
        HBox foot = new HBox(10, buttons);
        foot.setAlignment(Pos.CENTER_RIGHT);
        foot.getStyleClass().add("dialog-foot");
        // A button may ask once more before it acts: the second half of a double click is no answer.
        foot.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> {
            if (event.getClickCount() > 1) {
                event.consume();
            }
        });
        OverflowPane scroll = scrolling(body);
        VBox dialog = new VBox(14, Labels.text(title, "dialog-title"), scroll, foot);
        ErrorReveal.install(dialog, foot, scroll);
        dialog.getStyleClass().add("dialog");
        StackPane.setMargin(dialog, new Insets(8));
        dialog.setMaxSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        layer.getChildren().setAll(dialog);
        shown.end();
        shown = next;
        next = new Lifetime();
        layer.setVisible(true);
        focus.requestFocus();
        FocusTrap.hold(layer, shown);
    }

    /// In a low window the body scrolls, so that the title and the buttons stay in view.
    private static OverflowPane scrolling(Node body) {
        VBox content = new VBox(body);
        content.setMinHeight(Region.USE_PREF_SIZE);
        content.setPadding(new Insets(0, SCROLL_BAR_GUTTER, 0, 0));
        OverflowPane pane = new OverflowPane(content);
        VBox.setMargin(pane, new Insets(0, -SCROLL_BAR_GUTTER, 0, 0));
        return pane;
    }

    public void close() {
        layer.setVisible(false);
        layer.getChildren().clear();
        shown.end();
        if (focusBefore != null) {
            focusBefore.requestFocus();
            focusBefore = null;
        }
    }

    /// Asks before something that cannot be undone; the button bears the verb, the focus is on Cancel.
    public void confirm(String title, String consequence, String verb, Runnable action) {
        confirm(title, paragraph(consequence), verb, action);
    }

    /// The same with a text that can change while the dialog is open.
    public void confirm(String title, Label consequence, String verb, Runnable action) {
        if (remoteHost.isEmpty()) {
            ask(title, consequence, verb, action);
        } else {
            askTyped(title, consequence, remoteHost, verb, action);
        }
    }

    /// Asks in the same way for a local and a remote cluster.
    public void ask(String title, String consequence, String verb, Runnable action) {
        ask(title, paragraph(consequence), verb, action);
    }

    private static Label paragraph(String text) {
        return Labels.paragraph(text, "dialog-text");
    }

    private void ask(String title, Label consequence, String verb, Runnable action) {
        Button cancel = Labels.button("dialog-cancel", t("cancel"), this::close);
        Button act = Labels.button(
                "dialog-act",
                verb,
                () -> {
                    close();
                    action.run();
                },
                "danger");
        show(title, consequence, cancel, cancel, act);
    }

    /// Asks for the name of what is to be destroyed; the button works only once it is typed, Enter does nothing.
    public void confirmTyped(String title, String consequence, String name, String verb, Runnable action) {
        confirmTyped(title, paragraph(consequence), name, verb, action);
    }

    /// The same with a text that can change while the dialog is open.
    public void confirmTyped(String title, Label consequence, String name, String verb, Runnable action) {
        confirmTyped(title, (Node) consequence, name, verb, action);
    }

    /// The same with more than a text.
    public void confirmTyped(String title, Node consequence, String name, String verb, Runnable action) {
        askTyped(title, consequence, remoteHost.isEmpty() ? name : remoteHost + "/" + name, verb, action);
    }

    private void askTyped(String title, Node consequence, String name, String verb, Runnable action) {
        TextField typed = new TextField();
        typed.setId("dialog-typed");
        typed.setPromptText(name);
        typed.setAccessibleText(t("dialog.type", name));
        Button cancel = Labels.button("dialog-cancel", t("cancel"), this::close);
        Button act = Labels.button(
                "dialog-act",
                verb,
                () -> {
                    close();
                    action.run();
                },
                "danger");
        act.disableProperty().bind(typed.textProperty().isNotEqualTo(name));
        VBox body = new VBox(10, consequence, Labels.text(t("dialog.type", name), "muted"), typed);
        if (!remoteHost.isEmpty()) {
            body.getChildren()
                    .addFirst(Labels.paragraph(t("remote.confirm", remoteHost), "dialog-text", "tone-text-warn"));
        }
        show(title, body, typed, cancel, act);
    }
}
