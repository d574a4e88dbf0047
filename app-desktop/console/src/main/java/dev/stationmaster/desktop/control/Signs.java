package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.theme.Theme;
import java.util.List;
import java.util.function.Consumer;
import javafx.geometry.Rectangle2D;
import javafx.scene.Group;
import javafx.scene.canvas.GraphicsContext;

/// The small parts of a chart that change often, each on a canvas of its own: a canvas that changes anywhere is painted
/// whole, with all that lies under it.
final class Signs extends Group {
    /// @param facts all that it shows
    /// @param draw draws at the chart's coordinates
    record Sign(Rectangle2D place, Object facts, Consumer<GraphicsContext> draw) {}

    /// Draws those that differ from the last time.
    void show(List<Sign> signs, Theme theme) {
        while (getChildren().size() > signs.size()) {
            getChildren().removeLast();
        }
        while (getChildren().size() < signs.size()) {
            getChildren().add(new Sheet());
        }
        for (int i = 0; i < signs.size(); i++) {
            Sign sign = signs.get(i);
            Sheet sheet = (Sheet) getChildren().get(i);
            List<Object> shown = List.of(sign.place, sign.facts, theme.tone(), theme.scale());
            if (!shown.equals(sheet.getUserData())) {
                sheet.setUserData(shown);
                sheet.relocate(Math.floor(sign.place.getMinX()), Math.floor(sign.place.getMinY()));
                GraphicsContext graphics = sheet.begin(sign.place.getWidth(), sign.place.getHeight(), theme.scale());
                graphics.translate(-sheet.getLayoutX(), -sheet.getLayoutY());
                sign.draw.accept(graphics);
            }
        }
    }
}
