package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import java.util.List;
import java.util.function.IntConsumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The foot of a table that shows one page: a summary, the position, and buttons for the adjacent pages.
final class PageBar extends HBox {
    static final int PAGE_SIZE = 200;

    private final Label summary = Labels.text("", "key-value");
    private final Label position = Labels.text("", "key-value");
    private final Button previous;
    private final Button next;
    private int offset;

    /// @param turnTo receives the offset of the wanted page
    PageBar(TableView<?> table, IntConsumer turnTo) {
        super(12);
        IntConsumer turn = pages -> {
            // The button may be disabled next, and would lose the focus.
            table.requestFocus();
            table.scrollTo(0);
            turnTo.accept(Math.max(0, offset + pages * PAGE_SIZE));
        };
        previous = Labels.button("act-previous-page", t("schedules.previous"), () -> turn.accept(-1), "link");
        next = Labels.button("act-next-page", t("schedules.next"), () -> turn.accept(1), "link");
        for (Button button : List.of(previous, next)) {
            button.setMinWidth(Region.USE_PREF_SIZE);
            button.managedProperty().bind(button.visibleProperty());
        }
        setId("page-bar");
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("table-foot");
        getChildren().addAll(summary, Labels.spring(), position, previous, next);
    }

    static int lastOffset(int matching) {
        return Math.max(0, matching - 1) / PAGE_SIZE * PAGE_SIZE;
    }

    /// @param matching of all `total` rows
    void show(String summaryText, int shownOffset, int matching, int total) {
        offset = shownOffset;
        int end = Math.min(matching, offset + PAGE_SIZE);
        boolean isPaged = matching > PAGE_SIZE;
        summary.setText(summaryText);
        position.setText(
                end > offset && (isPaged || matching < total)
                        ? t("sessions.page", Figures.count(offset + 1L), Figures.count(end), Figures.count(matching))
                        : "");
        previous.setVisible(isPaged);
        previous.setDisable(offset == 0);
        next.setVisible(isPaged);
        next.setDisable(end >= matching);
    }
}
