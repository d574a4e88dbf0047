package dev.stationmaster.desktop.feature.services;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.CellLinks;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.Severity;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.control.WrappedColumn;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.services.Service;
import dev.stationmaster.desktop.services.ServiceDirectory;
import dev.stationmaster.desktop.services.ServiceDirectory.Entry;
import dev.stationmaster.desktop.services.ServiceText;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.desktop.shell.ProblemScope;
import dev.stationmaster.gateway.contract.AttentionView;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// All services, those with problems first.
public final class ServicesScreen extends ModelScreen<ServicesModel> {
    /// Only what is shown, so that a row is not redrawn when a rate changes.
    private record Row(
            String key, String name, String severity, String verdict, String instances, String protocols, String lag) {}

    private final Desk desk;
    private final AttentionModel attention;
    private final TableView<Row> table = Tables.table("services-table");
    private final TextField filter = Labels.filterField("services-filter", t("services.filter"), 280);
    private final Label placeholder = Labels.paragraph("", "muted");
    private final Label gaps = Labels.paragraph("", "key-value");

    /// @param verdict creates the banner with the problems of a scope
    public ServicesScreen(
            Desk desk,
            Lifetime life,
            ServicesModel model,
            AttentionModel attention,
            Function<ObservableValue<ProblemScope>, Node> verdict) {
        super("services", model);
        this.desk = desk;
        this.attention = attention;
        PageHead head = new PageHead(t("nav.services"), List.of(new PageHead.Crumb(t("nav.services"), () -> {})));
        head.actions(
                filter,
                Labels.button(
                        "act-connect",
                        t("station.connect"),
                        () -> desk.navigator().go(new Place.Connect())));
        table.getColumns().add(Tables.column(t("services.name"), 170, this::drawName, "strong", Tables.NAME));
        WrappedColumn.addTo(
                table,
                t("services.verdict"),
                520,
                Row::verdict,
                row -> row.severity().isEmpty() ? null : Severity.icon(row.severity()));
        var protocols = Tables.<Row>text(t("connections.column.protocol"), 90, Row::protocols, "muted");
        table.getColumns()
                .addAll(List.of(
                        Tables.text(t("services.instances"), 80, Row::instances, "figure"),
                        Tables.text(t("groups.lag"), 70, Row::lag, "figure"),
                        protocols));
        Tables.makeRoom(table, List.of(protocols));
        table.setPlaceholder(placeholder);
        CellLinks.onEnter(table, this::open);
        gaps.managedProperty().bind(gaps.textProperty().isNotEmpty());
        Card card = new Card().with(table);
        VBox.setVgrow(card, Priority.ALWAYS);
        StatePane<ServiceDirectory> states = new StatePane<>(life, new VBox(8, card, gaps), model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        Node banner = verdict.apply(model.stateProperty().map(state -> scope(state.best())));
        root.getChildren().addAll(head, banner, states);
        life.onChange(filter.textProperty(), this::show);
        life.follow(model.stateProperty(), _ -> show());
        life.follow(attention.stateProperty(), _ -> show());
    }

    private static ProblemScope scope(Optional<ServiceDirectory> loaded) {
        ServiceDirectory directory = loaded.orElse(ServiceDirectory.EMPTY);
        return ProblemScope.summary(
                item -> !directory.concerned(item).isEmpty(), loaded.isPresent() ? t("services.clear") : "");
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model, attention);
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private void drawName(TableCell<Row, Row> cell, Row row) {
        cell.setText(row.name());
        CellLinks.set(cell, true, this::open);
    }

    private void open(Row row) {
        desk.navigator().go(new Place.Service(row.key()));
    }

    private void show() {
        ServiceDirectory directory = model.state().best().orElse(ServiceDirectory.EMPTY);
        AttentionView problems = attention.all();
        String wanted = filter.getText().strip().toLowerCase(Locale.ROOT);
        List<Row> rows = directory.list(problems).stream()
                .filter(entry -> entry.service().name().toLowerCase(Locale.ROOT).contains(wanted))
                .map(entry -> row(entry, problems.unchecked().isEmpty()))
                .toList();
        Tables.update(table, rows, Row::key);
        placeholder.setText(t(wanted.isEmpty() ? "services.none" : "services.unmatched"));
        gaps.setText(VisibleText.line(String.join(" ", directory.gaps())));
    }

    private static Row row(Entry entry, boolean isChecked) {
        Service service = entry.service();
        List<AttentionView.Item> problems = entry.problems();
        return new Row(
                service.key(),
                service.name(),
                problems.isEmpty() ? "" : problems.getFirst().severity(),
                ServiceText.verdict(entry, isChecked),
                ServiceText.instances(service),
                ServiceText.protocols(service),
                ServiceText.totalLag(service));
    }
}
