package dev.stationmaster.desktop.feature.buckets;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.KeyChangesView;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The most recent changes of a bucket. Each refresh adds those since the previous one.
final class KeyWatchModel extends LiveModel<KeyWatchModel.Changes> {
    static final int ROWS_MAX = 1_000;

    /// @param rows newest first
    /// @param skipped revisions since the watch started that could not be shown
    record Changes(List<KeyRevision> rows, long revision, long skipped) {}

    private final String bucket;
    private final Supplier<BucketLink> link;
    private String filter = "";

    KeyWatchModel(String bucket, Supplier<BucketLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.bucket = bucket;
        this.link = link;
    }

    /// Starts with the changes that are still stored.
    void watch(String keyFilter) {
        filter = keyFilter.strip();
        restart();
    }

    @Override
    protected BackgroundTask.Work<Changes> request() {
        BucketLink buckets = link.get();
        String wanted = filter;
        Optional<Changes> previous = state().best();
        return _ -> {
            KeyChangesView view = buckets.changes(
                    bucket, wanted, previous.map(Changes::revision).orElse(0L));
            // A lower revision means that the bucket was recreated.
            return previous.filter(known -> known.revision() <= view.revision())
                    .map(known -> append(known, view))
                    .orElseGet(() -> new Changes(view.changes().reversed(), view.revision(), 0));
        };
    }

    private static Changes append(Changes known, KeyChangesView view) {
        return new Changes(
                Stream.concat(view.changes().reversed().stream(), known.rows().stream())
                        .limit(ROWS_MAX)
                        .toList(),
                view.revision(),
                known.skipped() + view.skipped());
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Changes changes) {
        return changes.rows().isEmpty() ? ViewState.Reason.NONE_EXIST : null;
    }
}
