package dev.stationmaster.desktop.feature.buckets;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.BucketKind;
import java.time.Clock;
import java.util.function.Function;

/// Opens the screens of this feature.
public record BucketScreens(Desk desk, Clock clock) {
    /// @param edit changes the limits and replicas of `stream:NAME`
    public Screen list(Lifetime life, Function<String, Deed> edit) {
        return new BucketsScreen(desk, life, new BucketsModel(this::link, desk.runner(), clock), edit);
    }

    public Screen keyValue(String bucket, Lifetime life, Function<String, Deed> edit) {
        return new KeyValueScreen(
                desk,
                life,
                new KeysModel(bucket, this::link, desk.runner(), clock),
                new KeyWatchModel(bucket, this::link, desk.runner(), clock),
                new KeyHistoryModel(bucket, this::link, desk.runner(), clock),
                edit.apply(BucketKind.KEY_VALUE.station(bucket)));
    }

    public Screen objectStore(String store, Lifetime life, Function<String, Deed> edit) {
        return new ObjectStoreScreen(
                desk,
                life,
                new ObjectsModel(store, this::link, desk.runner(), clock),
                edit.apply(BucketKind.OBJECT_STORE.station(store)));
    }

    private BucketLink link() {
        return desk.session().link().buckets();
    }
}
