package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// Names the partitions whose messages are missing from the list. Hidden while there are none.
final class MissingPartitionsBanner {
    private final Label text = Labels.paragraph("", "strip-text");
    private final HBox strip;

    MissingPartitionsBanner(Runnable retry) {
        text.setId("messages-missing-text");
        text.setMinHeight(Region.USE_PREF_SIZE);
        strip = Labels.row(
                10,
                new Icon(Glyph.TRIANGLE, 11, "tone-warn"),
                text,
                Labels.spring(),
                Labels.button("messages-missing-retry", t("state.retry"), retry, "link"));
        strip.setId("messages-missing");
        strip.getStyleClass().addAll("strip", "strip-warn");
        strip.managedProperty().bind(strip.visibleProperty());
        strip.setVisible(false);
    }

    Node node() {
        return strip;
    }

    void show(List<Integer> partitions) {
        strip.setVisible(!partitions.isEmpty());
        String numbers = partitions.stream().map(String::valueOf).collect(Collectors.joining(", "));
        text.setText(t(partitions.size() == 1 ? "messages.missing.one" : "messages.missing.many", numbers));
    }
}
