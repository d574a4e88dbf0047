package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PayloadView;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The history of the selected key, and the value of the selected revision.
final class KeyInspector {
    private final Desk desk;
    private final KeyHistoryModel model;
    private final Label title = Labels.text("", "mono");
    private final TableView<KeyRevision> revisions = Tables.table("kv-history");
    private final PayloadView payload;
    private final Label message = Labels.paragraph("", "faint", "centred");
    private final Label expiry = Labels.paragraph("", "key-value", "why");
    private final Card root;
    private @Nullable KeyRevision shown;

    KeyInspector(Desk desk, Lifetime life, KeyHistoryModel model) {
        this.desk = desk;
        this.model = model;
        this.payload = new PayloadView(desk.runner());
        revisions
                .getColumns()
                .setAll(List.of(KeyColumns.revision(), KeyColumns.changed(Figures::dayMillis), KeyColumns.size()));
        revisions.setMinHeight(Tables.ROW * 3);
        revisions.setPrefHeight(Tables.ROW * 5.5);
        payload.setId("kv-payload");
        message.visibleProperty().bind(payload.visibleProperty().not());
        expiry.setId("kv-expiry");
        expiry.setMaxWidth(Double.MAX_VALUE);
        expiry.visibleProperty().bind(expiry.textProperty().isNotEmpty());
        expiry.managedProperty().bind(expiry.visibleProperty());
        StackPane value = new StackPane(payload, message);
        value.setPrefHeight(200);
        VBox.setVgrow(value, Priority.ALWAYS);
        HBox head = Labels.row(10, Labels.text(t("kv.history"), "card-title"), title);
        head.getStyleClass().add("card-head");
        root = new Card(head)
                .with(new StatePane<>(
                        life,
                        new VBox(revisions, Card.rule(), expiry, value),
                        model,
                        Map.of(
                                ViewState.Reason.NONE_EXIST,
                                new StatePane.Offer(Glyph.BUCKET, t("kv.select"), "", "", () -> {}),
                                ViewState.Reason.NONE_MATCH,
                                new StatePane.Offer(Glyph.BUCKET, t("kv.expired"), "", "", () -> {}))));
        life.follow(model.stateProperty(), state -> showHistory(state.best().orElse(List.of())));
        life.follow(revisions.getSelectionModel().selectedItemProperty(), this::showValue);
    }

    Node node() {
        return root;
    }

    /// Follows the current revision, unless the user has selected an earlier one.
    private void showHistory(List<KeyRevision> history) {
        title.setText(VisibleText.line(model.key()));
        boolean followsCurrent = revisions.getSelectionModel().getSelectedIndex() <= 0;
        Tables.update(revisions, history, KeyRevision::revision);
        if (followsCurrent || revisions.getSelectionModel().isEmpty()) {
            revisions.getSelectionModel().selectFirst();
        }
    }

    private void showValue(@Nullable KeyRevision revision) {
        shown = revision;
        Long expires = revision == null || !revision.hasValue() ? null : revision.expiresMillis();
        expiry.setText(expires == null ? "" : t("messages.expires", Figures.day(expires)));
        if (revision == null || !revision.hasValue()) {
            showMessage(revision == null ? "" : t("kv.marker." + KeyColumns.markerKind(revision)));
            return;
        }
        showMessage("");
        desk.runner()
                .run(model.loadValue(revision, desk.session().mask())
                        .onSuccess(bytes -> {
                            if (revision.equals(shown)) {
                                payload.show(bytes, false);
                                payload.setVisible(true);
                            }
                        })
                        .onFailure(failure -> {
                            if (revision.equals(shown)) {
                                showMessage(Problem.of(failure).message());
                            }
                        }));
    }

    private void showMessage(String text) {
        message.setText(text);
        payload.setVisible(false);
    }
}
