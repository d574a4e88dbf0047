package dev.stationmaster.desktop.feature.settings;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.NetworkSettings;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.input.InvalidInputException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Edits the listen address, TLS, ports and protocols of a local cluster, and restarts it if it is running.
public final class NetworkDialog {
    private static final double WIDTH = 560;

    private final Desk desk;
    private final NetworkModel model;
    private final Path data;
    private final NetworkForm form;
    private final boolean isRunning;
    private final Label problem = Labels.paragraph("", "tone-text-bad");
    private final Label effect;
    private final Button apply;
    private final Button cancel;

    private NetworkDialog(Desk desk, NetworkModel model, Path data, NetworkModel.Current current) {
        this.desk = desk;
        this.model = model;
        this.data = data;
        this.form = new NetworkForm(current);
        this.isRunning = desk.session().connected();
        this.effect = Labels.paragraph(effectText(), "muted");
        this.apply = Labels.button("dialog-act", t(isRunning ? "network.apply" : "settings.save"), this::apply, "main");
        this.cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
    }

    public static void open(Desk desk, NetworkModel model, Path data) {
        if (model.isApplying()) {
            desk.notices().warn(t("network.restarting"));
        } else {
            model.read(data, current -> new NetworkDialog(desk, model, data, current).show(), desk.notices()::failed);
        }
    }

    private void show() {
        problem.setId("network-problem");
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
        problem.setMinHeight(Region.USE_PREF_SIZE);
        VBox body = new VBox(10, form.node(), effect, problem);
        body.setId("network-dialog");
        body.setPrefWidth(WIDTH);
        desk.dialogs().show(t("network.title"), body, form.firstField(), cancel, apply);
    }

    private String effectText() {
        return t(isRunning ? "network.effect" : "network.effect.stopped");
    }

    private void apply() {
        NetworkSettings settings;
        String password;
        try {
            password = form.rootPassword();
            settings = form.settings();
        } catch (InvalidInputException invalid) {
            problem.setText(invalid.getMessage());
            return;
        }
        problem.setText("");
        setBusy(true);
        model.apply(data, desk.session().linkProperty().get(), settings, password, this::onEnd);
    }

    private void setBusy(boolean isBusy) {
        form.node().setDisable(isBusy);
        apply.setDisable(isBusy);
        cancel.setText(t(isBusy ? "network.hide" : "cancel"));
        effect.setText(isBusy && isRunning ? t("network.restarting") : effectText());
    }

    private void onEnd(Optional<Exception> failure) {
        setBusy(false);
        boolean isShown = apply.getScene() != null;
        if (failure.isEmpty()) {
            if (isShown) {
                desk.dialogs().close();
            }
            desk.notices().done(t(isRunning ? "network.applied" : "network.saved"));
        } else if (isShown) {
            problem.setText(Problem.of(failure.get()).message());
        } else {
            desk.notices().failed(failure.get());
        }
    }
}
