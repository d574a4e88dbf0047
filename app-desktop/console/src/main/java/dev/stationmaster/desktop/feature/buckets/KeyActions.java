package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeyUpdate;
import java.util.List;
import java.util.function.Function;

/// Creates, edits, deletes and purges keys. Each change expects the revision that the user saw.
record KeyActions(Desk desk, KeysModel model) {
    Deed create() {
        return Deed.of(Action.KEY_CREATE, List.of(model.bucket(), "new-key"), () -> new KeyEditor(desk, model).create())
                .unless(model.writeRefusal());
    }

    Deed edit(KeyRevision current) {
        return deed(Action.KEY_EDIT, current, () -> {
            BucketLink link = desk.session().link().buckets();
            Place place = desk.navigator().place();
            model.once(
                    "edit " + current.key(),
                    _ -> link.value(model.bucket(), current.key(), 0),
                    loaded -> {
                        if (place.equals(desk.navigator().place())
                                && !desk.dialogs().open()) {
                            new KeyEditor(desk, model).edit(loaded);
                        }
                    },
                    desk.notices()::failed);
        });
    }

    Deed delete(KeyRevision current) {
        int history =
                model.state().best().map(shown -> shown.bucket().history()).orElse(1);
        Deed deed = deed(
                        Action.KEY_DELETE,
                        current,
                        () -> run(
                                link -> link.deleteKey(model.bucket(), current.key(), current.revision()),
                                t("kv.deleted", current.key())))
                .saying(Action.KEY_DELETE.text(".text", model.bucket(), history, Figures.count(current.revision())));
        return current.hasValue() ? deed : deed.unless(t("kv.already.deleted"));
    }

    /// @param revisions newest first
    Deed purge(List<KeyRevision> revisions) {
        KeyRevision current = revisions.getFirst();
        return deed(
                        Action.KEY_PURGE,
                        current,
                        () -> run(
                                link -> link.purgeKey(model.bucket(), current.key(), current.revision()),
                                t("kv.purged", current.key())))
                .saying(Action.KEY_PURGE.text(".text", model.bucket(), revisions.size()));
    }

    private Deed deed(Action action, KeyRevision current, Runnable run) {
        return Deed.of(action, List.of(model.bucket(), current.key(), "--revision=" + current.revision()), run)
                .unless(model.writeRefusal());
    }

    private void run(Function<BucketLink, KeyUpdate.Result> change, String notice) {
        BucketLink link = desk.session().link().buckets();
        model.once(notice, _ -> change.apply(link), _ -> desk.notices().done(notice), desk.notices()::failed);
    }
}
