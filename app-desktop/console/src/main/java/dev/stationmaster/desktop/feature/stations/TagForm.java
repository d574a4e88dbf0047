package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.StationChange;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// Tags to add and to remove. The stations keep their other tags.
final class TagForm implements ChangeForm {
    /// As in the management API.
    private static final int TAG_LENGTH_MAX = 20;

    private final TextField added = CreateStation.field("tags-add", t("change.tags.prompt"));
    private final TextField removed = CreateStation.field("tags-remove", "");
    private final VBox node;

    /// @param present the tags that the stations have now
    TagForm(List<String> present) {
        node = new VBox(
                12,
                CreateStation.line("bulk.tags.add", added),
                CreateStation.line("bulk.tags.remove", removed),
                Labels.paragraph(
                        present.isEmpty() ? t("bulk.tags.none") : t("bulk.tags.present", String.join(", ", present))));
    }

    /// The tags in a comma-separated text, as the cluster stores them.
    static List<String> parse(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .filter(tag -> !tag.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public Node node() {
        return node;
    }

    @Override
    public Node firstField() {
        return added;
    }

    @Override
    public List<Observable> observed() {
        return List.of(added.textProperty(), removed.textProperty());
    }

    @Override
    public Edit edit() {
        List<String> add = validated(added);
        List<String> remove = validated(removed);
        for (String tag : add) {
            if (remove.contains(tag)) {
                throw new InvalidInputException(t("bulk.tags.both", tag));
            }
        }
        return new Edit(
                new StationChange(
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
                        add.isEmpty() ? null : add,
                        remove.isEmpty() ? null : remove,
                        null),
                Stream.concat(
                                add.stream().map(tag -> "--add-tag=" + tag),
                                remove.stream().map(tag -> "--remove-tag=" + tag))
                        .toList());
    }

    private static List<String> validated(TextField field) {
        List<String> tags = parse(field.getText());
        for (String tag : tags) {
            if (tag.length() > TAG_LENGTH_MAX) {
                throw new InvalidInputException(t("bulk.tags.long", tag, tag.length(), TAG_LENGTH_MAX));
            }
        }
        return tags;
    }
}
