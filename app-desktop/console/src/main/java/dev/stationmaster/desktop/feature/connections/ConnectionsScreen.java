package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.gateway.contract.ConnectionsView;
import dev.stationmaster.gateway.contract.ConnectionsView.Order;
import dev.stationmaster.gateway.contract.ConnectionsView.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The client connections of all nodes, with their rates, and the roles of the selected one.
public final class ConnectionsScreen extends ModelScreen<ConnectionsModel> {
    private final Desk desk;
    private final PageHead head =
            new PageHead(t("nav.connections"), List.of(new PageHead.Crumb(t("nav.connections"), () -> {})));
    private final TableView<Row> table = ConnectionTable.create();
    private final TextField filter = Labels.filterField("connections-filter", t("connections.filter"), 290);
    private final ComboBox<Order> order = new ComboBox<>();
    private final Label summary = Labels.text("", "key-value");
    private final Label placeholder = Labels.text("", "faint");
    private final HBox nodeCounts = Labels.row(6);
    private final ObservableValue<@Nullable Deed> disconnect;
    private final ConnectionDetails details;
    private final Drawing countsDrawing = new Drawing();
    private boolean selectsFirstMatch;
    private boolean isUpdating;

    /// Without a filter.
    public ConnectionsScreen(Desk desk, Lifetime life, ConnectionsModel model) {
        this(desk, life, model, "");
    }

    /// @param firstFilter from a link or an address; if only one connection matches, it is selected
    public ConnectionsScreen(Desk desk, Lifetime life, ConnectionsModel model, String firstFilter) {
        super("connections", model);
        this.desk = desk;
        details = new ConnectionDetails(desk.navigator());
        selectsFirstMatch = !firstFilter.isEmpty();
        filter.setText(firstFilter);
        disconnect = table.getSelectionModel().selectedItemProperty().map(this::disconnectAction);
        order.setId("connections-order");
        order.setAccessibleText(t("connections.order"));
        order.setConverter(Labels.choices(choice -> t("connections.order." + choice.id())));
        order.getItems().setAll(Order.values());
        order.setValue(Order.USER);
        if (model.isPermitted()) {
            head.actions(filter, order, desk.actions().button(life, Action.CONNECTION_CLOSE, disconnect, "danger"));
        }
        desk.actions().menu(table, this::deeds);
        StatePane<ConnectionsView> states = new StatePane<>(life, content(), model, offers());
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren().addAll(head, new ConnectionTabs(desk.navigator(), "open"), states);
        Runnable select = () -> model.select(filter.getText(), order.getValue());
        life.onChange(filter.textProperty(), () -> {
            desk.navigator().refine(new Place.Connections(filter.getText()));
            select.run();
        });
        life.onChange(table.getSelectionModel().selectedItemProperty(), this::showDetails);
        life.onChange(model.selected().stateProperty(), this::showDetails);
        life.onChange(order.valueProperty(), select);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        if (!firstFilter.isEmpty()) {
            select.run();
        }
    }

    @Override
    public List<LiveModel<?>> live() {
        return table.getSelectionModel().isEmpty() ? List.of(model) : List.of(model, model.selected());
    }

    @Override
    public List<Deed> deeds() {
        return Stream.ofNullable(disconnect.getValue()).toList();
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private Node content() {
        table.setPlaceholder(placeholder);
        summary.setId("connections-summary");
        nodeCounts.setId("connections-nodes");
        HBox foot = Labels.row(10, summary, Labels.spring(), nodeCounts);
        foot.getStyleClass().add("table-foot");
        Card card = new Card().with(table);
        card.getChildren().add(foot);
        card.setMinHeight(140);
        card.setPrefHeight(200);
        VBox.setVgrow(card, Priority.ALWAYS);
        details.card().managedProperty().bind(details.card().visibleProperty());
        details.card().setVisible(false);
        return new VBox(12, card, details.card());
    }

    private Map<ViewState.Reason, StatePane.Offer> offers() {
        StatePane.Offer none = model.isPermitted()
                ? new StatePane.Offer(
                        Glyph.CONNECTIONS,
                        t("connections.none"),
                        "",
                        t("station.connect"),
                        () -> desk.navigator().go(new Place.Connect()))
                : new StatePane.Offer(Glyph.CONNECTIONS, t("connections.forbidden"), "", "", () -> {});
        StatePane.Offer unmatched = new StatePane.Offer(
                Glyph.SEARCH,
                t("connections.unmatched"),
                t("connections.unmatched.detail"),
                t("stations.clear"),
                filter::clear);
        return Map.of(ViewState.Reason.NONE_EXIST, none, ViewState.Reason.NONE_MATCH, unmatched);
    }

    private Deed disconnectAction(Row row) {
        Runnable onDone = () -> {
            // The button is disabled when its row goes, and would lose the focus.
            table.requestFocus();
            desk.notices().done(t("connections.closed", row.address()));
        };
        String user = row.user().isEmpty() ? t("connections.anonymous") : row.user();
        return Deed.of(
                        Action.CONNECTION_CLOSE,
                        List.of(Integer.toString(row.node()), Long.toString(row.id())),
                        () -> model.disconnect(row, onDone, desk.notices()::failed))
                .saying(Action.CONNECTION_CLOSE.text(".text", row.address(), user))
                .unless(row.internal() ? t("connections.internal.stays") : "");
    }

    private void show(ConnectionsView view) {
        // An update clears the selection for a moment, which would hide the details and take their focus.
        isUpdating = true;
        Tables.update(table, view.connections(), SelectedConnectionModel::keyOf);
        if (selectsFirstMatch && view.connections().size() == 1) {
            table.getSelectionModel().selectFirst();
        }
        selectsFirstMatch &= view.connections().isEmpty();
        isUpdating = false;
        showDetails();
        placeholder.setText(view.silentNodes().isEmpty() ? "" : t("connections.unknown"));
        summary.setText(summary(view));
        countsDrawing.of(
                view.nodes(),
                () -> nodeCounts
                        .getChildren()
                        .setAll(view.nodes().stream()
                                .map(ConnectionsScreen::nodeCount)
                                .toList()));
    }

    private void showDetails() {
        if (isUpdating) {
            return;
        }
        Row row = table.getSelectionModel().getSelectedItem();
        details.card().setVisible(row != null);
        if (row != null) {
            model.selected().select(row);
            details.show(row, model.selected().subscriptionsOf(row));
        }
    }

    private static String summary(ConnectionsView view) {
        if (view.silentNodes().size() == view.nodes().size()) {
            return "";
        }
        String atLeast = view.silentNodes().isEmpty() ? "" : "≥ ";
        int shown = view.connections().size();
        int total = ConnectionsModel.total(view);
        if (shown < view.matching()) {
            return t("connections.summary.first", Figures.count(shown), atLeast + Figures.count(view.matching()));
        }
        return shown < total
                ? t("connections.summary.filtered", Figures.count(shown), atLeast + Figures.count(total))
                : t("connections.summary", atLeast + Figures.count(total), total);
    }

    private static Node nodeCount(ConnectionsView.NodeCount node) {
        Integer count = node.connections();
        return count == null
                ? Labels.pill(Glyph.TRIANGLE, t("connections.node.unknown", node.node()), "warn")
                : Labels.pill(t("connections.node", node.node(), Figures.count(count.longValue())), "plain");
    }
}
