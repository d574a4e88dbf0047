package dev.stationmaster.desktop.feature.settings;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.system.LoginItem;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import java.nio.file.Path;
import javafx.scene.control.CheckBox;

/// The option to start a local cluster at login. There is one login item, so it is on for one cluster at most.
final class StartupCard {
    private final Desk desk;
    private final LoginItem item;
    private final Path data;
    private final CheckBox box = new CheckBox();
    private final Card card = Card.titled(t("settings.startup"));
    private boolean isSaving;

    StartupCard(Desk desk, LoginItem item, Path data) {
        this.desk = desk;
        this.item = item;
        this.data = data;
        box.setId("setting-login");
        box.setAccessibleText(t("settings.login"));
        box.setDisable(true);
        box.setOnAction(_ -> save(box.isSelected()));
        card.getChildren().add(new SettingRow(t("settings.login"), t("settings.login.detail"), box));
        boolean isThisCluster = desk.preferences()
                .get(LoginItem.DATA_PREFERENCE, data.toString())
                .equals(data.toString());
        desk.runner()
                .run(BackgroundTask.quiet("read the login item", _ -> item.isEnabled())
                        .onSuccess(isEnabled -> box.setSelected(isEnabled && isThisCluster))
                        .onFailure(desk.notices()::failed)
                        .onFinished(() -> box.setDisable(false)));
    }

    Card node() {
        return card;
    }

    /// The box stays enabled meanwhile, so that it keeps the focus.
    private void save(boolean isEnabled) {
        if (isSaving) {
            box.setSelected(!isEnabled);
            return;
        }
        isSaving = true;
        desk.runner()
                .run(BackgroundTask.quiet("write the login item", _ -> {
                            item.setEnabled(isEnabled);
                            return isEnabled;
                        })
                        .onSuccess(_ -> desk.preferences().put(LoginItem.DATA_PREFERENCE, data.toString()))
                        .onFailure(failure -> {
                            box.setSelected(!isEnabled);
                            desk.notices()
                                    .warn(t(
                                            "settings.login.failed",
                                            Problem.of(failure).message()));
                        })
                        .onFinished(() -> isSaving = false));
    }
}
