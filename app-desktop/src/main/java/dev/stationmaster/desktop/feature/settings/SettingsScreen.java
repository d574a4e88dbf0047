package dev.stationmaster.desktop.feature.settings;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import java.util.List;
import javafx.application.ColorScheme;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;

/// What the user can choose: the settings of this cluster and the look; and where things are kept.
public final class SettingsScreen implements Screen {
    private final Desk desk;
    private final VBox root;

    /// @param notifying lets the user be told elsewhere of what needs him
    public SettingsScreen(Desk desk, Deed notifying) {
        this.desk = desk;
        PageHead head = new PageHead(t("nav.settings"), List.of(new PageHead.Crumb(t("nav.settings"), () -> {})));
        Card look = Card.titled(t("settings.look"));
        look.getChildren().add(new SettingRow(t("settings.theme"), t("settings.theme.detail"), tones()));
        look.getChildren().add(new SettingRow(t("settings.size"), t("settings.size.detail"), sizes()));
        Card kept = Card.titled(t("settings.kept"));
        desk.session()
                .dataDirectory()
                .ifPresent(data -> kept.getChildren().add(new SettingRow(t("settings.data"), data.toString())));
        kept.getChildren()
                .addAll(
                        new SettingRow(
                                t("settings.preferences"),
                                desk.preferences().file().toString()),
                        new SettingRow(t("settings.quiet"), t("settings.quiet.detail")));
        Card told = Card.titled(t("settings.notify"));
        told.getChildren()
                .add(new SettingRow(
                        t("notify.title"),
                        t("settings.notify.detail"),
                        desk.actions().button(notifying)));
        PlainScroll page = new PlainScroll(new VBox(12, new ClusterSettingsCard(desk).node(), look, told, kept));
        VBox.setVgrow(page, Priority.ALWAYS);
        root = new VBox(12, head, page);
        root.setId("screen-settings");
    }

    @Override
    public Region node() {
        return root;
    }

    private Node tones() {
        ToggleGroup group = new ToggleGroup();
        SegmentedButton segments = new SegmentedButton();
        String kept = desk.preferences().get("tone", "");
        for (String choice : List.of("", Tone.LIGHT.name(), Tone.DARK.name())) {
            ToggleButton button = new ToggleButton(t("settings.tone." + choice));
            button.setId("tone-" + (choice.isEmpty() ? "system" : choice.toLowerCase(java.util.Locale.ROOT)));
            button.setToggleGroup(group);
            button.setSelected(choice.equals(kept));
            button.setOnAction(event -> {
                button.setSelected(true);
                desk.preferences().put("tone", choice);
                desk.theme().toneProperty().set(choice.isEmpty() ? system() : Tone.valueOf(choice));
            });
            segments.getButtons().add(button);
        }
        return segments;
    }

    private Node sizes() {
        SegmentedButton segments = new SegmentedButton();
        for (int size : Theme.SIZES) {
            ToggleButton button = new ToggleButton(t("settings.size.percent", size));
            button.setId("size-" + size);
            button.setSelected(size == desk.theme().sizeProperty().get());
            button.setOnAction(event -> {
                button.setSelected(true);
                desk.preferences().put("size", String.valueOf(size));
                desk.theme().sizeProperty().set(size);
            });
            segments.getButtons().add(button);
        }
        return segments;
    }

    private static Tone system() {
        return Platform.getPreferences().getColorScheme() == ColorScheme.LIGHT ? Tone.LIGHT : Tone.DARK;
    }
}
