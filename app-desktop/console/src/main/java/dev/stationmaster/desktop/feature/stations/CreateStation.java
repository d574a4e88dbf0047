package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.contract.StationRequest;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// The dialog that creates a station: a name is enough; everything else has a default and says what it costs.
final class CreateStation {
    private static final List<String> RETENTION = List.of("message_age_sec", "messages", "bytes", "ack_based");
    private static final Pattern NAME = Pattern.compile("(?i)[a-z0-9]([a-z0-9_.-]{0,126}[a-z0-9])?");
    private static final Pattern NAME_BEGUN = Pattern.compile("(?i)([a-z0-9][a-z0-9_.-]{0,127})?");
    private static final long WINDOW_MILLIS = 120_000;

    private final Desk desk;
    private final StationsModel model;
    private final Consumer<String> created;
    private final TextField name = field("create-name", "orders");
    private final ComboBox<Integer> partitions = choice("create-partitions", List.of(1, 2, 3, 4, 6, 8, 12, 16), 1);
    private final ComboBox<Integer> copies = choice("create-copies", List.of(1, 3, 5), 1);
    private final KeepingFields keeping =
            new KeepingFields("create", RETENTION, RETENTION.getFirst(), KeepingFields.WEEK_SECONDS, WINDOW_MILLIS);
    private final CheckBox poison = new CheckBox(t("create.poison"));
    private final Label problem = Labels.paragraph("", "tone-text-bad", "key-value");

    private CreateStation(Desk desk, StationsModel model, int nodes, Consumer<String> created) {
        this.desk = desk;
        this.model = model;
        this.created = created;
        copies.getItems().removeIf(count -> count > Math.max(1, nodes));
        copies.setValue(Math.min(nodes, 3) == 3 ? 3 : 1);
        poison.setSelected(true);
        problem.setId("create-problem");
    }

    static void open(Desk desk, StationsModel model, int nodes, Consumer<String> created) {
        new CreateStation(desk, model, nodes, created).show();
    }

    private void show() {
        VBox advanced =
                new VBox(10, line("create.partitions", partitions), line("create.window", keeping.window()), poison);
        advanced.setVisible(false);
        advanced.setManaged(false);
        Button more = Labels.button("create-advanced", t("create.advanced"), () -> {}, "link");
        more.setOnAction(event -> {
            advanced.setVisible(true);
            advanced.setManaged(true);
            more.setVisible(false);
            more.setManaged(false);
        });
        Label wrong = Labels.paragraph(t("create.name.wrong"), "tone-text-bad", "key-value");
        wrong.setId("create-name-problem");
        wrong.visibleProperty()
                .bind(name.textProperty()
                        .map(text -> !NAME_BEGUN.matcher(text.strip()).matches()));
        wrong.managedProperty().bind(wrong.visibleProperty());
        VBox body = new VBox(
                12,
                line("create.name", name),
                wrong,
                line("create.retention", keeping.retention()),
                line("create.copies", copies),
                more,
                advanced,
                problem);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button create = Labels.button("dialog-act", t("create.act"), this::create, "main");
        create.disableProperty()
                .bind(name.textProperty()
                        .map(text -> !NAME.matcher(text.strip()).matches()));
        create.setDefaultButton(true);
        desk.dialogs().show(t("create.title"), body, name, cancel, create);
        adoptClusterDefaults();
    }

    /// Defaults that were configured replace the proposals, unless the user has changed those meanwhile.
    private void adoptClusterDefaults() {
        int proposedReplicas = copies.getValue();
        model.defaults(defaults -> {
            if (defaults.retentionConfigured() && keeping.shows(KeepingFields.BY_AGE, KeepingFields.WEEK_SECONDS)) {
                keeping.set(defaults.retentionType(), defaults.retentionValue());
            }
            if (defaults.replicasConfigured() && copies.getValue() == proposedReplicas) {
                copies.setValue(Math.min(defaults.replicas(), copies.getItems().getLast()));
            }
        });
    }

    private void create() {
        problem.setText("");
        StationRequest request;
        try {
            request = new StationRequest(
                    name.getText().strip(),
                    keeping.type(),
                    keeping.value(),
                    partitions.getValue(),
                    copies.getValue(),
                    "file",
                    keeping.windowMillis(),
                    poison.isSelected(),
                    true,
                    "");
        } catch (InvalidInputException wrong) {
            problem.setText(wrong.getMessage());
            return;
        }
        model.create(
                request,
                station -> {
                    desk.dialogs().close();
                    created.accept(station);
                },
                failure -> problem.setText(Problem.of(failure).message()));
    }

    static VBox line(String key, Node field) {
        Label label = Labels.text(t(key), "strong");
        label.setLabelFor(field);
        return new VBox(4, label, field, Labels.paragraph(t(key + ".hint"), "key-value"));
    }

    static TextField field(String id, String prompt) {
        TextField field = new TextField();
        field.setId(id);
        field.setPromptText(prompt);
        return field;
    }

    private static <T> ComboBox<T> choice(String id, List<T> values, T first) {
        ComboBox<T> box = new ComboBox<>();
        box.setId(id);
        box.getItems().setAll(values);
        box.setValue(first);
        return box;
    }
}
