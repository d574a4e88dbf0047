package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.LanesChart.Stop;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Theme;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Pane;

/// Names every symbol of a [LanesChart], drawn as the chart draws it.
public final class LanesLegend extends FlowPane {
    private static final double SIZE = 16;

    private final Theme theme;
    private final Map<Sheet, Consumer<LanePainter>> symbols = new LinkedHashMap<>();
    private final Drawing drawing = new Drawing();
    private String groupToken = "accent";
    private String disorderToken = "muted";

    LanesLegend(Lifetime life, Theme theme) {
        super(12, 2);
        this.theme = theme;
        setId("lanes-legend");
        getStyleClass().add("lanes-legend");
        for (Stop stop : Stop.values()) {
            add(stop.word(), painter -> painter.mark(stop, SIZE / 2, SIZE / 2));
        }
        add(t("lanes.event"), painter -> painter.eventLine(SIZE / 2, 1, SIZE - 1));
        life.follow(theme.toneProperty(), _ -> paint());
        life.follow(theme.sizeProperty(), _ -> paint());
    }

    private void add(String text, Consumer<LanePainter> symbol) {
        Sheet sheet = new Sheet();
        Pane box = new Pane(sheet);
        box.setPrefSize(SIZE, SIZE);
        Label label = Labels.text(text, "key-value");
        label.setGraphic(box);
        symbols.put(sheet, symbol);
        getChildren().add(label);
    }

    void setColors(String group, String disorder) {
        groupToken = group;
        disorderToken = disorder;
        paint();
    }

    private void paint() {
        drawing.of(
                List.of(groupToken, disorderToken, theme.tone(), theme.scale()),
                () -> symbols.forEach((sheet, symbol) -> symbol.accept(new LanePainter(
                        sheet.begin(SIZE, SIZE, theme.scale()), theme.palette(), groupToken, disorderToken))));
    }
}
