package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.ordering.FindingText;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;

/// The ordering findings of a consumer group, newest first, with a filter by kind.
final class FindingsCard {
    private final Desk desk;
    private final String station;
    private final TableView<OrderFinding> table = Tables.table("order-findings");
    private final TableColumn<OrderFinding, OrderFinding> key = Tables.text(
            t("order.key"), 100, row -> VisibleText.line(Objects.requireNonNullElse(row.key(), Figures.UNKNOWN)));
    private final ComboBox<Optional<OrderFinding.Kind>> kind = new ComboBox<>();
    private final Label count = Labels.text("", "muted");
    private final Label placeholder = Labels.text("", "faint");
    private final Card card;
    private List<OrderFinding> findings = List.of();

    FindingsCard(Desk desk, Lifetime life, String station) {
        this.desk = desk;
        this.station = station;
        kind.setId("order-kind");
        kind.setAccessibleText(t("order.kind"));
        kind.getItems().add(Optional.empty());
        // Only an order check knows which members held a key at the same time.
        Stream.of(OrderFinding.Kind.values())
                .filter(one -> one != OrderFinding.Kind.KEY_HELD_TWICE)
                .forEach(one -> kind.getItems().add(Optional.of(one)));
        kind.setConverter(Labels.choices(choice -> choice.map(FindingText::kind).orElseGet(() -> t("order.kind.all"))));
        kind.setValue(Optional.empty());
        kind.setMinWidth(Region.USE_PREF_SIZE);
        count.setId("order-kind-count");
        columns();
        card = Card.titled(t("order.findings"), count, kind).with(table);
        life.follow(kind.valueProperty(), _ -> filter());
    }

    Card node() {
        return card;
    }

    void show(List<OrderFinding> all) {
        findings = FindingText.newestFirst(all);
        key.setVisible(findings.stream().anyMatch(finding -> finding.key() != null));
        filter();
    }

    private void filter() {
        Optional<OrderFinding.Kind> chosen = kind.getValue();
        List<OrderFinding> shown = findings.stream()
                .filter(finding -> chosen.isEmpty() || chosen.get() == finding.kind())
                .toList();
        count.setText(chosen.isEmpty() ? "" : t("order.kind.count", shown.size(), findings.size()));
        placeholder.setText(t(findings.isEmpty() ? "order.none" : "order.none.of.kind"));
        Tables.update(table, shown, finding -> finding);
    }

    private void columns() {
        table.getColumns()
                .setAll(List.of(
                        Tables.text(t("order.when"), 90, row -> Figures.time(row.atMillis()), "mono"),
                        Tables.text(t("group.partition"), 70, row -> String.valueOf(row.partition())),
                        key,
                        Tables.text(t("order.finding"), 160, row -> FindingText.kind(row.kind())),
                        Tables.text(t("order.messages"), 190, FindingText::messages, "mono"),
                        Tables.text(t("group.member"), 150, FindingText::members),
                        Tables.text(t("order.why"), 290, FindingText::cause, "muted"),
                        Tables.column("", 60, this::drawLink)));
        table.getStyleClass().add("tight");
        table.setPlaceholder(placeholder);
        table.setOnMouseClicked(event -> {
            if (event.getClickCount() == 2) {
                openJourney();
            }
        });
        table.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                openJourney();
            }
        });
    }

    private void drawLink(TableCell<OrderFinding, OrderFinding> cell, OrderFinding finding) {
        // The messages of an expected gap are deleted and were never delivered.
        if (finding.kind() != OrderFinding.Kind.GAP_EXPLAINED) {
            Button link = Labels.button("act-journey", t("journey.open"), () -> openJourney(finding), "link");
            link.setFocusTraversable(false);
            cell.setGraphic(link);
        }
    }

    private void openJourney() {
        OrderFinding chosen = table.getSelectionModel().getSelectedItem();
        if (chosen != null) {
            openJourney(chosen);
        }
    }

    private void openJourney(OrderFinding finding) {
        desk.navigator().go(new Place.Journey(station, finding.partition(), finding.sequence()));
    }
}
