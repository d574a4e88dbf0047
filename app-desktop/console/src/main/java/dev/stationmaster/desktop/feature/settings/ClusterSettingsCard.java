package dev.stationmaster.desktop.feature.settings;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.NodeLimits;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.preferences.ClusterPreferences;
import dev.stationmaster.desktop.shell.ClusterEvent;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;

/// The settings that are stored for each cluster.
final class ClusterSettingsCard {
    private static final double FIELD_WIDTH = 220;

    private final Desk desk;
    private final Lifetime life;
    private final ClusterPreferences preferences;
    private final TextField memory = field("memory");
    private final TextField disk = field("disk");
    private final Card card = Card.titled(t("settings.cluster"));

    ClusterSettingsCard(Desk desk, Lifetime life) {
        this.life = life;
        this.desk = desk;
        this.preferences = desk.clusterPreferences();
        TextField zone = field("zone");
        zone.setText(preferences.zone().map(ZoneId::getId).orElse(""));
        addRow("zone", zone, () -> saveZone(zone.getText().strip()));
        TextField masked = field("masked");
        masked.setText(String.join(", ", preferences.maskedFields()));
        addRow("masked", masked, () -> saveMask(masked.getText()));
        desk.session()
                .dataDirectory()
                .map(DataDirectory::new)
                .ifPresentOrElse(
                        this::addLocalRows,
                        () -> card.getChildren()
                                .add(new SettingRow(t("settings.remote"), t("settings.remote.detail"))));
    }

    Card node() {
        return card;
    }

    private void addLocalRows(DataDirectory data) {
        Button network = Labels.button(
                "setting-network",
                t("network.open"),
                () -> card.fireEvent(new ClusterEvent(ClusterEvent.EDIT_NETWORK)));
        card.getChildren().add(1, new SettingRow(t("settings.network"), t("settings.network.detail"), network));
        addRow("memory", memory, () -> saveLimits(data));
        addRow("disk", disk, () -> saveLimits(data));
        card.getChildren().add(new SettingRow(t("settings.close"), t("settings.close.detail"), closeChoices()));
        desk.runner()
                .run(BackgroundTask.quiet("read the limits", _ -> NodeLimits.read(data))
                        .onSuccess(limits -> {
                            memory.setText(limits.memory());
                            disk.setText(limits.disk());
                        }));
    }

    private static TextField field(String name) {
        TextField field = new TextField();
        field.setId("setting-" + name);
        field.setAccessibleText(t("settings." + name));
        field.setPromptText(t("settings." + name + ".prompt"));
        field.setPrefWidth(FIELD_WIDTH);
        return field;
    }

    private void addRow(String name, TextField field, Runnable save) {
        field.setOnAction(_ -> save.run());
        Button button = Labels.button("setting-" + name + "-save", t("settings.save"), save);
        button.setAccessibleText(t("settings.save.named", t("settings." + name)));
        card.getChildren().add(new SettingRow(t("settings." + name), t("settings." + name + ".detail"), field, button));
    }

    private void saveZone(String id) {
        try {
            preferences.setZone(id.isEmpty() ? Optional.empty() : Optional.of(ZoneId.of(id)));
        } catch (DateTimeException _) {
            desk.notices().warn(t("settings.zone.invalid", id));
            return;
        }
        Figures.setZone(preferences.zone());
        desk.notices().done(t("settings.zone.saved", Figures.zone().getId()));
    }

    private void saveMask(String text) {
        List<String> names = Stream.of(text.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        preferences.setMaskedFields(names);
        desk.session().setMask(new FieldMask(names));
        desk.notices().done(t("settings.masked.saved", names.size()));
    }

    private void saveLimits(DataDirectory data) {
        NodeLimits limits = new NodeLimits(valueOr(memory, "auto"), valueOr(disk, "none"));
        desk.runner()
                .run(BackgroundTask.quiet("save the limits", _ -> {
                            limits.write(data);
                            return limits;
                        })
                        .onSuccess(_ -> desk.notices().done(t("settings.limits.saved")))
                        .onFailure(failure -> desk.notices()
                                .warn(withLabels(Problem.of(failure).message()))));
    }

    /// The limits are validated by the code of `up`, whose messages name its options.
    private static String withLabels(String message) {
        return message.replace("--node-memory", t("settings.memory")).replace("--disk-limit", t("settings.disk"));
    }

    private static String valueOr(TextField field, String otherwise) {
        return field.getText().isBlank() ? otherwise : field.getText().strip();
    }

    private Region closeChoices() {
        SettingChoices<ClusterPreferences.OnClose> choices =
                new SettingChoices<>(life, preferences.onClose(), preferences::setOnClose);
        for (ClusterPreferences.OnClose choice : ClusterPreferences.OnClose.values()) {
            String id = choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
            choices.add("on-close-" + id, t("settings.close." + choice), choice);
        }
        return choices;
    }
}
