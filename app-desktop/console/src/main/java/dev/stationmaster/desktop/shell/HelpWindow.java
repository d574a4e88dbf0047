package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.help.HelpLink;
import dev.stationmaster.desktop.help.HelpView;
import dev.stationmaster.desktop.help.ManualIndex;
import dev.stationmaster.desktop.link.Browser;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.theme.Theme;
import java.net.URI;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// The manual in a window of its own, so that it can stay open beside a screen or a dialog. Confined to the FX thread.
final class HelpWindow {
    private static final double WIDTH = 780;
    private static final double HEIGHT = 760;
    private static final double SCREEN_SHARE_MAX = 0.9;

    private record Shown(Stage stage, HelpView view) {}

    private final Desk desk;
    private @Nullable Shown shown;

    HelpWindow(Desk desk) {
        this.desk = desk;
    }

    /// Shows the page of the open screen.
    ///
    /// @param owner closes this window with itself
    void show(@Nullable Window owner) {
        Shown window = shown == null ? create(owner) : shown;
        shown = window;
        window.stage().show();
        window.stage().toFront();
        window.stage().requestFocus();
        window.view().open(HelpLink.of(desk.navigator().place()));
    }

    void close() {
        if (shown != null) {
            shown.stage().close();
        }
    }

    private Shown create(@Nullable Window owner) {
        Theme theme = desk.theme();
        Rectangle2D screen = Screen.getPrimary().getVisualBounds();
        HelpView view = new HelpView(this::browse);
        desk.runner()
                .run(BackgroundTask.quiet("index the manual", _ -> ManualIndex.read())
                        .onSuccess(view::setIndex)
                        .onFailure(desk.notices()::failed));
        Scene scene = new Scene(
                view,
                Math.min(WIDTH * theme.scale(), screen.getWidth() * SCREEN_SHARE_MAX),
                Math.min(HEIGHT * theme.scale(), screen.getHeight() * SCREEN_SHARE_MAX));
        Lifetime life = new Lifetime();
        life.follow(theme.toneProperty(), tone -> Theme.sheets(scene.getStylesheets(), tone));
        life.follow(theme.sizeProperty(), _ -> view.setTextScale(theme.scale()));
        Stage stage = new Stage();
        stage.initOwner(owner);
        stage.setTitle(t("help.title"));
        if (owner instanceof Stage main) {
            stage.getIcons().setAll(main.getIcons());
        }
        stage.setScene(scene);
        scene.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                close();
            }
        });
        stage.setOnHidden(_ -> {
            life.end();
            shown = null;
        });
        return new Shown(stage, view);
    }

    private void browse(URI page) {
        desk.runner()
                .run(BackgroundTask.quiet("open the browser", _ -> Browser.openPage(page))
                        .onFailure(desk.notices()::failed));
    }
}
