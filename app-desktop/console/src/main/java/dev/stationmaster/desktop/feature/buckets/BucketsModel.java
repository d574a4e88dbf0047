package dev.stationmaster.desktop.feature.buckets;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.BucketsView;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// All buckets, filtered by name.
final class BucketsModel extends LiveModel<BucketsView> {
    private final Supplier<BucketLink> link;
    private String filter = "";

    BucketsModel(Supplier<BucketLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
    }

    void setFilter(String text) {
        filter = text.strip().toLowerCase(Locale.ROOT);
        republish();
    }

    List<BucketsView.Bucket> rows(BucketsView view) {
        return view.buckets().stream()
                .filter(bucket -> bucket.name().toLowerCase(Locale.ROOT).contains(filter))
                .toList();
    }

    @Override
    protected BackgroundTask.Work<BucketsView> request() {
        BucketLink buckets = link.get();
        return _ -> buckets.list();
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(BucketsView view) {
        if (!rows(view).isEmpty() || !view.missing().isEmpty()) {
            return null;
        }
        return view.buckets().isEmpty() ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }

    @Override
    protected List<String> missing(BucketsView view) {
        return view.missing();
    }
}
