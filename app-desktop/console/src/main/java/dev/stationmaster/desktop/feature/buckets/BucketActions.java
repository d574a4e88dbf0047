package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketRequest;
import dev.stationmaster.gateway.contract.BucketsView;
import java.util.List;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;

/// Creates and deletes buckets.
record BucketActions(Desk desk, BucketsModel model) {
    Deed create(BucketKind kind) {
        Action action = kind == BucketKind.KEY_VALUE ? Action.BUCKET_CREATE : Action.OBJECT_STORE_CREATE;
        return Deed.of(action, List.of("new-bucket"), () -> showCreation(action, kind));
    }

    private void showCreation(Action action, BucketKind kind) {
        BucketForm form = new BucketForm(desk, action.text(".text"));
        TextField name = form.add("bucket-name", t("buckets.column.name"), new TextField());
        TextField history = form.add("bucket-history", t("buckets.history"), new TextField("1"));
        history.setVisible(kind == BucketKind.KEY_VALUE);
        ComboBox<Integer> replicas = form.add("bucket-replicas", t("buckets.column.replicas"), new ComboBox<>());
        replicas.getItems().setAll(1, 3, 5);
        replicas.setValue(1);
        TextField markerTtl = form.add("bucket-marker-ttl", t("buckets.marker.ttl"), new TextField());
        markerTtl.setPromptText(t("buckets.marker.ttl.prompt"));
        markerTtl.setVisible(kind == BucketKind.KEY_VALUE);
        form.show(action.text(""), name, t("buckets.create"), () -> {
            String revisions = history.getText().strip();
            if (!revisions.matches("\\d{1,9}")) {
                form.showProblem(t("buckets.history.invalid"));
                return;
            }
            BucketRequest request = new BucketRequest(
                    name.getText().strip(),
                    Integer.valueOf(revisions),
                    replicas.getValue(),
                    markerTtl.getText().isBlank() ? null : markerTtl.getText().strip());
            BucketLink link = desk.session().link().buckets();
            model.once(
                    "create " + request.name(),
                    _ -> link.create(kind, request),
                    created -> {
                        form.close();
                        open(created);
                    },
                    form::showFailure);
        });
    }

    Deed remove(BucketsView.Bucket bucket) {
        Runnable remove = () -> {
            BucketLink link = desk.session().link().buckets();
            model.once(
                    "delete " + bucket.kind().stream(bucket.name()),
                    _ -> {
                        link.remove(bucket.kind(), bucket.name());
                        return t("buckets.removed", bucket.name());
                    },
                    desk.notices()::done,
                    desk.notices()::failed);
        };
        String size = Figures.bytes(bucket.bytes());
        return Deed.of(
                        Action.BUCKET_REMOVE,
                        List.of(bucket.name(), bucket.kind().station(bucket.name())),
                        remove)
                .saying(
                        bucket.kind() == BucketKind.KEY_VALUE
                                ? Action.BUCKET_REMOVE.text(".text", bucket.name(), Figures.count(bucket.keys()), size)
                                : t("buckets.remove.store", bucket.name(), size));
    }

    void open(BucketsView.Bucket bucket) {
        desk.navigator()
                .go(
                        bucket.kind() == BucketKind.KEY_VALUE
                                ? new Place.KeyValue(bucket.name())
                                : new Place.ObjectStore(bucket.name()));
    }
}
