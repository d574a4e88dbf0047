package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.ClientText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.gateway.contract.ClosedConnectionsView;
import dev.stationmaster.gateway.contract.ClosedConnectionsView.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The recently refused or closed connections, with their reasons.
public final class ClosedConnectionsScreen extends ModelScreen<ClosedConnectionsModel> {
    private final TableView<Row> table = Tables.table("closed-connections");
    private final TextField filter = Labels.filterField("connections-filter", t("connections.ended.filter"), 250);
    private final Label placeholder = Labels.text("", "faint");
    private final Label details = Labels.paragraph("", "key-value");

    public ClosedConnectionsScreen(Desk desk, Lifetime life, ClosedConnectionsModel model) {
        super("connections-" + model.outcome().id(), model);
        PageHead head = new PageHead(t("nav.connections"), List.of(new PageHead.Crumb(t("nav.connections"), () -> {})));
        if (model.isPermitted()) {
            head.actions(filter);
        }
        addColumns();
        StatePane<ClosedConnectionsView> states = new StatePane<>(life, card(), model, offers());
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren()
                .addAll(
                        head,
                        new ConnectionTabs(desk.navigator(), model.outcome().id()),
                        states);
        life.onChange(filter.textProperty(), () -> model.select(filter.getText()));
        life.onChange(table.getSelectionModel().selectedItemProperty(), this::showDetails);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private void addColumns() {
        var protocol = Tables.<Row>text(t("connections.column.protocol"), 80, row -> ClientText.of(row.protocol()));
        var sdk = Tables.<Row>text(t("connections.column.sdk"), 110, Row::sdk, "muted");
        var address = Tables.<Row>text(t("connections.column.address"), 110, Row::host, "mono");
        var node = Tables.<Row>text(t("connections.column.node"), 50, row -> Integer.toString(row.node()), "figure");
        table.getColumns()
                .setAll(List.of(
                        Tables.text(t("connections.column.last"), 80, row -> Figures.time(row.lastMillis()), "figure"),
                        Tables.text(t("connections.column.reason"), 230, Row::message, "strong"),
                        Tables.text(t("connections.column.count"), 56, row -> Figures.count(row.count()), "figure"),
                        Tables.text(t("connections.column.name"), 150, row -> orUnknown(row.name())),
                        Tables.text(t("connections.column.user"), 100, row -> orUnknown(row.user())),
                        protocol,
                        sdk,
                        address,
                        node));
        Tables.makeRoom(table, List.of(sdk, node, protocol, address));
        table.getStyleClass().add("tight");
    }

    private static String orUnknown(String text) {
        return text.isEmpty() ? Figures.UNKNOWN : text;
    }

    private Card card() {
        table.setPlaceholder(placeholder);
        details.setId("connections-details");
        HBox foot = Labels.row(10, details);
        foot.getStyleClass().addAll("table-foot", "wrapping");
        Card card = new Card().with(table);
        card.getChildren().add(foot);
        return card;
    }

    private Map<ViewState.Reason, StatePane.Offer> offers() {
        StatePane.Offer none = model.isPermitted()
                ? new StatePane.Offer(
                        Glyph.CONNECTIONS,
                        t("connections.none." + model.outcome().id()),
                        t("connections.ended.kept"),
                        "",
                        () -> {})
                : new StatePane.Offer(Glyph.CONNECTIONS, t("connections.forbidden"), "", "", () -> {});
        StatePane.Offer unmatched =
                new StatePane.Offer(Glyph.SEARCH, t("connections.unmatched"), "", t("stations.clear"), filter::clear);
        return Map.of(ViewState.Reason.NONE_EXIST, none, ViewState.Reason.NONE_MATCH, unmatched);
    }

    private void show(ClosedConnectionsView view) {
        Tables.update(
                table, view.connections(), row -> List.of(row.node(), row.reason(), row.host(), row.firstMillis()));
        placeholder.setText(view.silentNodes().isEmpty() ? "" : t("connections.unknown"));
        showDetails();
    }

    /// The table may truncate the reason and omit columns.
    private void showDetails() {
        Row row = table.getSelectionModel().getSelectedItem();
        if (row == null) {
            int matching =
                    model.state().best().map(ClosedConnectionsView::matching).orElse(0);
            int shown = table.getItems().size();
            details.setText(
                    shown < matching
                            ? t("connections.summary.first", Figures.count(shown), Figures.count(matching))
                            : t("connections.ended.kept"));
            return;
        }
        String text = t(
                "connections.ended.details",
                row.message(),
                ClientText.of(row.protocol()),
                row.host(),
                row.node(),
                Figures.time(row.firstMillis()));
        details.setText(VisibleText.line(
                row.reason().equals("unknown-user") ? text + " " + t("connections.ended.user.hidden") : text));
    }
}
