package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeysView;
import java.time.Clock;
import java.util.Comparator;
import java.util.function.Supplier;

/// The keys of a bucket. Pages follow the time of the last change, and each page is sorted by key.
final class KeysModel extends BucketPageModel<KeyRevision> {
    KeysModel(String bucket, Supplier<BucketLink> link, TaskRunner runner, Clock clock) {
        super(BucketKind.KEY_VALUE, bucket, link, runner, clock);
    }

    @Override
    Page<KeyRevision> load(BucketLink buckets, Query wanted) {
        long before = wanted.cursor().isEmpty() ? 0 : Long.parseLong(wanted.cursor());
        KeysView view = buckets.keys(bucket(), wanted.filter(), wanted.includesDeleted(), before);
        return new Page<>(
                view.keys().stream()
                        .sorted(Comparator.comparing(KeyRevision::key))
                        .toList(),
                view.next() == null ? null : view.next().toString(),
                view.damaged().stream()
                        .map(revision -> t("kv.damaged", Figures.count(revision)))
                        .toList());
    }
}
