package dev.stationmaster.desktop.feature.buckets;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import java.time.Clock;

/// Opens the screens of this feature.
public record BucketScreens(Desk desk, Clock clock) {
    public Screen list(Lifetime life) {
        return new BucketsScreen(desk, life, new BucketsModel(this::link, desk.runner(), clock));
    }

    public Screen keyValue(String bucket, Lifetime life) {
        return new KeyValueScreen(
                desk,
                life,
                new KeysModel(bucket, this::link, desk.runner(), clock),
                new KeyWatchModel(bucket, this::link, desk.runner(), clock),
                new KeyHistoryModel(bucket, this::link, desk.runner(), clock));
    }

    public Screen objectStore(String store, Lifetime life) {
        return new ObjectStoreScreen(desk, life, new ObjectsModel(store, this::link, desk.runner(), clock));
    }

    private BucketLink link() {
        return desk.session().link().buckets();
    }
}
