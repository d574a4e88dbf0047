package dev.stationmaster.desktop.feature.schemas;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.gateway.contract.SchemaView;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.geometry.Pos;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import org.jspecify.annotations.Nullable;

/// The versions of a schema as stops on a line, oldest first. The line is dotted after the active version.
final class VersionLine extends ScrollPane {
    private static final double STOP_WIDTH_MIN = 118;
    private static final double HEIGHT = 92;
    private static final double SCROLL_BAR_HEIGHT = 12;

    private final HBox stops = new HBox();
    private final ToggleGroup group = new ToggleGroup();
    private final ReadOnlyObjectWrapper<SchemaView.@Nullable Version> selected = new ReadOnlyObjectWrapper<>();

    VersionLine(Lifetime life) {
        setId("schema-versions");
        getStyleClass().add("plain-scroll");
        setContent(stops);
        setFitToWidth(true);
        setVbarPolicy(ScrollBarPolicy.NEVER);
        minHeightProperty()
                .bind(Bindings.when(stops.widthProperty().greaterThan(widthProperty()))
                        .then(HEIGHT + SCROLL_BAR_HEIGHT)
                        .otherwise(HEIGHT));
        prefHeightProperty().bind(minHeightProperty());
        life.follow(group.selectedToggleProperty(), stop -> {
            if (stop != null) {
                selected.set((SchemaView.Version) stop.getUserData());
            }
        });
    }

    ReadOnlyObjectProperty<SchemaView.@Nullable Version> selectedProperty() {
        return selected.getReadOnlyProperty();
    }

    /// @param versions newest first
    /// @param keepsSelection whether the selected version number stays selected; otherwise the newest is
    void show(List<SchemaView.Version> versions, boolean keepsSelection) {
        SchemaView.Version before = keepsSelection ? selected.get() : null;
        SchemaView.Version wanted = versions.stream()
                .filter(version -> before != null && version.number() == before.number())
                .findFirst()
                .orElse(versions.getFirst());
        int active = versions.stream()
                .filter(SchemaView.Version::active)
                .mapToInt(SchemaView.Version::number)
                .findFirst()
                .orElse(0);
        group.getToggles().clear();
        stops.getChildren().clear();
        for (SchemaView.Version version : versions.reversed()) {
            Region left = rail(!version.equals(versions.getLast()), version.number() <= active);
            Region right = rail(!version.equals(versions.getFirst()), version.number() < active);
            ToggleButton stop = stop(version, left, right);
            stop.setSelected(version.equals(wanted));
            stops.getChildren().add(stop);
        }
        if (!keepsSelection) {
            setHvalue(getHmax());
        }
        selected.set(wanted);
    }

    private ToggleButton stop(SchemaView.Version version, Region left, Region right) {
        String number = String.valueOf(version.number());
        String title = version.active() ? t("schemas.version.active", number) : "v" + number;
        String created = Figures.day(version.createdMillis());
        Circle circle = new Circle(version.active() ? 8 : 6);
        circle.getStyleClass().add(version.active() ? "version-dot-active" : "version-dot");
        HBox track = Labels.row(0, left, circle, right);
        track.setMinHeight(20);
        VBox graphic = new VBox(
                1,
                Labels.text(title, "strong"),
                track,
                Labels.text(created, "small", "muted"),
                Labels.text(version.createdBy(), "small", "muted"));
        graphic.setAlignment(Pos.CENTER);
        ToggleButton stop = new ToggleButton("", graphic);
        stop.setId("schema-version-" + number);
        stop.getStyleClass().setAll("version-stop");
        stop.setAccessibleText(t("schemas.version.created", title, created, version.createdBy()));
        stop.setToggleGroup(group);
        stop.setMinSize(STOP_WIDTH_MIN, HEIGHT - 2);
        stop.setPrefWidth(STOP_WIDTH_MIN);
        stop.setMaxWidth(Double.MAX_VALUE);
        graphic.prefWidthProperty().bind(stop.widthProperty());
        HBox.setHgrow(stop, Priority.ALWAYS);
        // Clicking the selected version must not deselect it.
        stop.setOnAction(_ -> stop.setSelected(true));
        stop.setUserData(version);
        return stop;
    }

    private static Region rail(boolean isVisible, boolean isSolid) {
        Region rail = new Region();
        rail.getStyleClass().add(isSolid ? "version-rail" : "version-rail-dotted");
        rail.setVisible(isVisible);
        rail.setPrefWidth(0);
        HBox.setHgrow(rail, Priority.ALWAYS);
        return rail;
    }
}
