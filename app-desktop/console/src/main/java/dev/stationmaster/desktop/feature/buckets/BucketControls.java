package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.BucketsView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The controls that the screens of this feature share.
final class BucketControls {
    private BucketControls() {}

    static TextField filter(String prompt) {
        return Labels.filterField("bucket-filter", prompt, 320);
    }

    static StatePane.Offer noMatch(TextField filter) {
        return new StatePane.Offer(Glyph.SEARCH, t("buckets.nomatch"), "", t("stations.clear"), filter::clear);
    }

    /// An empty state that offers the action to users who may run it.
    static StatePane.Offer empty(Desk desk, String textKey, Supplier<Deed> deed) {
        Action action = deed.get().action();
        boolean isAllowed = desk.actions().isOpen(action, deed.get().on().toArray(String[]::new));
        return new StatePane.Offer(
                Glyph.BUCKET,
                t(textKey),
                t(textKey + ".detail"),
                isAllowed ? action.text(".button") : "",
                () -> desk.actions().run(deed.get()));
    }

    /// Runs the action for Enter and for a double click.
    static <T> void onActivate(TableView<T> table, Consumer<T> action) {
        Runnable activate = () ->
                Optional.ofNullable(table.getSelectionModel().getSelectedItem()).ifPresent(action);
        table.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2) {
                activate.run();
            }
        });
        table.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                activate.run();
            }
        });
    }

    /// The title of a bucket's screen, with its figures.
    static PageHead head(Desk desk, Lifetime life, BucketPageModel<?> model, Deed editLimits) {
        PageHead head = new PageHead(
                model.bucket(),
                List.of(
                        new PageHead.Crumb(
                                t("nav.buckets"), () -> desk.navigator().go(new Place.Buckets())),
                        new PageHead.Crumb(model.bucket(), () -> {})));
        Label readOnly = Labels.pill(t("buckets.readonly"), "warn");
        readOnly.setVisible(false);
        readOnly.managedProperty().bind(readOnly.visibleProperty());
        Label figures = Labels.text("", "muted");
        Button edit = desk.actions().button(editLimits, "link");
        edit.setMinWidth(Region.USE_PREF_SIZE);
        head.beside(readOnly, figures, edit);
        life.follow(
                model.stateProperty(),
                state -> state.best().ifPresent(snapshot -> {
                    readOnly.setVisible(snapshot.bucket().readOnly());
                    figures.setText(describe(snapshot.bucket()));
                }));
        return head;
    }

    private static String describe(BucketsView.Bucket bucket) {
        List<String> parts = new ArrayList<>(List.of(Figures.bytes(bucket.bytes())));
        if (bucket.history() != null) {
            parts.add(t("buckets.fact.history", bucket.history()));
        }
        if (bucket.ttlMillis() > 0) {
            parts.add(t("buckets.fact.ttl", Figures.span(bucket.ttlMillis())));
        }
        if (bucket.allowsKeyTtl()) {
            parts.add(t("buckets.fact.key.ttl"));
        }
        parts.add(t("buckets.fact.replicas", bucket.replicas()));
        return String.join(" · ", parts);
    }

    /// The number of rows, and the buttons that turn pages if there are several.
    ///
    /// @param textKey of the count; with `.page` appended, of the count and the page number
    static Node pager(Lifetime life, BucketPageModel<?> model, String textKey) {
        Label count = Labels.text("", "muted");
        count.setId("bucket-count");
        Button previous = Labels.button("act-previous", t("buckets.previous"), model::previousPage);
        Button next = Labels.button("act-next", t("buckets.next"), model::nextPage);
        HBox buttons = Labels.row(8, previous, next);
        buttons.setVisible(false);
        buttons.managedProperty().bind(buttons.visibleProperty());
        life.follow(
                model.stateProperty(),
                state -> state.best().ifPresent(snapshot -> {
                    int earlierPages = snapshot.query().cursors().size();
                    count.setText(t(
                            snapshot.isOnlyPage() ? textKey : textKey + ".page",
                            snapshot.page().rows().size(),
                            earlierPages + 1));
                    buttons.setVisible(!snapshot.isOnlyPage());
                    previous.setDisable(earlierPages == 0);
                    next.setDisable(snapshot.page().next() == null);
                }));
        return Labels.row(8, count, Labels.spring(), buttons);
    }
}
