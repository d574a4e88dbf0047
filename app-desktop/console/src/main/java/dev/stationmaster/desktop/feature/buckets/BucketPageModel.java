package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.BucketsView;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One page of the keys or objects of a bucket. A refresh lists them again only if the bucket has changed.
///
/// @param <R> a row
abstract class BucketPageModel<R> extends LiveModel<BucketPageModel.Snapshot<R>> {
    /// @param cursors of the pages up to this one; empty on the first
    record Query(String filter, boolean includesDeleted, List<String> cursors) {
        /// Empty on the first page.
        String cursor() {
            return cursors.isEmpty() ? "" : cursors.getLast();
        }
    }

    /// @param next the cursor of the next page; null on the last one
    /// @param missing what could not be read
    record Page<R>(List<R> rows, @Nullable String next, List<String> missing) {}

    record Snapshot<R>(BucketsView.Bucket bucket, Query query, Page<R> page) {
        boolean isOnlyPage() {
            return query.cursors().isEmpty() && page.next() == null;
        }
    }

    private final BucketKind kind;
    private final String bucket;
    private final Supplier<BucketLink> link;
    private Query query = new Query("", false, List.of());

    BucketPageModel(BucketKind kind, String bucket, Supplier<BucketLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.kind = kind;
        this.bucket = bucket;
        this.link = link;
    }

    /// Runs in the background.
    abstract Page<R> load(BucketLink buckets, Query wanted);

    String bucket() {
        return bucket;
    }

    /// Why the bucket cannot be changed; empty if it can.
    String writeRefusal() {
        return state().best().filter(shown -> shown.bucket().readOnly()).isPresent()
                ? t("buckets.readonly.reason")
                : "";
    }

    void setFilter(String text) {
        show(new Query(text.strip(), query.includesDeleted(), List.of()));
    }

    void setIncludesDeleted(boolean includesDeleted) {
        show(new Query(query.filter(), includesDeleted, List.of()));
    }

    void nextPage() {
        state().best()
                .filter(shown -> shown.query().equals(query))
                .map(shown -> shown.page().next())
                .ifPresent(next -> turnTo(
                        Stream.concat(query.cursors().stream(), Stream.of(next)).toList()));
    }

    void previousPage() {
        turnTo(query.cursors().subList(0, Math.max(0, query.cursors().size() - 1)));
    }

    private void turnTo(List<String> cursors) {
        show(new Query(query.filter(), query.includesDeleted(), cursors));
    }

    private void show(Query next) {
        if (!next.equals(query)) {
            query = next;
            askAgain();
        }
    }

    @Override
    protected BackgroundTask.Work<Snapshot<R>> request() {
        BucketLink buckets = link.get();
        Query wanted = query;
        Optional<Snapshot<R>> previous =
                state().best().filter(shown -> shown.query().equals(wanted));
        return _ -> {
            BucketsView.Bucket current = buckets.get(kind, bucket);
            return previous.filter(shown -> shown.bucket().equals(current)
                            && shown.page().missing().isEmpty())
                    .orElseGet(() -> new Snapshot<>(current, wanted, load(buckets, wanted)));
        };
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(Snapshot<R> snapshot) {
        if (!snapshot.page().rows().isEmpty()
                || !snapshot.isOnlyPage()
                || !missing(snapshot).isEmpty()) {
            return null;
        }
        return snapshot.query().filter().isEmpty() ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }

    @Override
    protected List<String> missing(Snapshot<R> snapshot) {
        return snapshot.page().missing();
    }
}
