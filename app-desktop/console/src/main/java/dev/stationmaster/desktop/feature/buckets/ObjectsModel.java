package dev.stationmaster.desktop.feature.buckets;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.ObjectsView;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/// The objects of a store, by name.
final class ObjectsModel extends BucketPageModel<ObjectsView.StoredObject> {
    ObjectsModel(String store, Supplier<BucketLink> link, TaskRunner runner, Clock clock) {
        super(BucketKind.OBJECT_STORE, store, link, runner, clock);
    }

    @Override
    Page<ObjectsView.StoredObject> load(BucketLink buckets, Query wanted) {
        ObjectsView view = buckets.objects(bucket(), wanted.filter(), wanted.cursor());
        return new Page<>(view.objects(), view.next(), List.of());
    }
}
