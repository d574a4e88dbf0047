package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The confirmation before a schema is attached or a version is activated. It can be confirmed only once the latest
/// messages of every affected station have been validated.
final class ImpactDialog {
    private static final double WIDTH = 500;
    private static final double RESULTS_HEIGHT_MAX = 300;

    private final Desk desk;
    private final Lifetime life;
    private final ImpactModel impact;

    ImpactDialog(Desk desk, Lifetime life) {
        this.desk = desk;
        this.life = life;
        this.impact = new ImpactModel(desk.session()::link, desk.runner());
    }

    ImpactModel impact() {
        return impact;
    }

    /// @param form shown above the results
    /// @param focus null for Cancel
    void show(String title, Node form, @Nullable Node focus, Action action, Runnable confirmed) {
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button confirm = Labels.button("dialog-act", action.text(".button"), () -> {
            desk.dialogs().close();
            confirmed.run();
        });
        life.follow(impact.resultsProperty(), results -> {
            boolean isComplete = !results.isEmpty() && results.stream().noneMatch(ImpactModel.Result::isPending);
            boolean isRisky = isComplete && results.stream().anyMatch(ImpactModel.Result::isRisky);
            confirm.setDisable(!isComplete);
            confirm.setText(action.text(isRisky ? ".anyway" : ".button"));
            confirm.getStyleClass().removeAll("main", "danger");
            confirm.getStyleClass().add(isRisky ? "danger" : "main");
        });
        ImpactPane pane = new ImpactPane(life, impact);
        pane.setId("dialog-impact");
        PlainScroll results = new PlainScroll(pane);
        results.setMinHeight(0);
        results.prefHeightProperty()
                .bind(pane.heightProperty().map(height -> Math.min(height.doubleValue() + 2, RESULTS_HEIGHT_MAX)));
        VBox body = new VBox(14, form, results);
        body.setPrefWidth(WIDTH);
        desk.dialogs().show(title, body, focus == null ? cancel : focus, cancel, confirm);
        life.follow(body.sceneProperty(), scene -> {
            if (scene == null) {
                impact.cancel();
            }
        });
    }
}
