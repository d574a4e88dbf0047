package dev.stationmaster.desktop.feature.buckets;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.masking.FieldMask;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The revisions of the selected key, newest first.
final class KeyHistoryModel extends LiveModel<List<KeyRevision>> {
    private final String bucket;
    private final Supplier<BucketLink> link;
    private String key = "";

    KeyHistoryModel(String bucket, Supplier<BucketLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.bucket = bucket;
        this.link = link;
    }

    /// Empty while no key is selected.
    String key() {
        return key;
    }

    void select(String next) {
        if (!next.equals(key)) {
            key = next;
            restart();
        }
    }

    void onBucketChanged() {
        askAgain();
    }

    /// Loads the full value of a revision and masks it.
    BackgroundTask<byte[]> loadValue(KeyRevision revision, FieldMask mask) {
        BucketLink buckets = link.get();
        return BackgroundTask.quiet("load a value", _ -> {
            byte[] preview = revision.decodeValue();
            return ValueMask.apply(
                    mask,
                    revision.key(),
                    preview.length == revision.size()
                            ? preview
                            : buckets.value(bucket, revision.key(), revision.revision())
                                    .decodeValue());
        });
    }

    @Override
    protected BackgroundTask.Work<List<KeyRevision>> request() {
        BucketLink buckets = link.get();
        String wanted = key;
        return _ ->
                wanted.isEmpty() ? List.of() : buckets.history(bucket, wanted).revisions();
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(List<KeyRevision> revisions) {
        if (!revisions.isEmpty()) {
            return null;
        }
        return key.isEmpty() ? ViewState.Reason.NONE_EXIST : ViewState.Reason.NONE_MATCH;
    }
}
