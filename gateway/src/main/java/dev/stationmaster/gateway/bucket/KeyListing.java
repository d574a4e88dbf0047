package dev.stationmaster.gateway.bucket;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.gateway.contract.KeyChangesView;
import dev.stationmaster.gateway.contract.KeyRevision;
import dev.stationmaster.gateway.contract.KeysView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Lists the keys and changes of a bucket in the order of its stream. The cost of a page does not depend on the size of
/// the bucket, unlike that of sorting all keys, which would block the stream's Raft group.
public record KeyListing(BucketStream stream, KeyFilter filter) {
    private static final long NEWEST = Long.MAX_VALUE;
    private static final Duration PAGE_TIME_MAX = Duration.ofSeconds(1);

    /// @param before exclusive; 0 for the first page
    public KeysView page(long before, int limit, boolean includesDeleted) {
        long deadline = System.nanoTime() + PAGE_TIME_MAX.toNanos();
        // Only the first page passes every newer revision of its keys.
        boolean mayBeSuperseded = before > 0 && stream.history() > 1;
        Set<String> seen = new HashSet<>();
        List<KeyRevision> keys = new ArrayList<>();
        List<Long> damaged = new ArrayList<>();
        long from = before > 0 ? before - 1 : NEWEST;
        while (from > 0) {
            BrowsePage page = browse(BrowseRequest.Direction.DOWN, from);
            damaged.addAll(page.damaged());
            for (KeyRevision revision : matches(page)) {
                if (!seen.add(revision.key()) || !(includesDeleted || revision.hasValue())) {
                    continue;
                }
                if (keys.size() == limit) {
                    return new KeysView(keys, revision.revision() + 1, damaged);
                }
                if (!mayBeSuperseded || isCurrent(revision)) {
                    keys.add(revision);
                }
                if (mayBeSuperseded && System.nanoTime() - deadline > 0) {
                    return new KeysView(keys, revision.revision(), damaged);
                }
            }
            boolean hasSeenAll =
                    before == 0 && page.last() == stream.lastSequence() && seen.size() >= stream.subjectCount();
            from = page.more() && !hasSeenAll ? page.next() : 0;
            if (from > 0 && System.nanoTime() - deadline > 0) {
                return new KeysView(keys, from + 1, damaged);
            }
        }
        return new KeysView(keys, null, damaged);
    }

    private boolean isCurrent(KeyRevision revision) {
        return stream.next(stream.prefix() + revision.key(), revision.revision() + 1)
                .isEmpty();
    }

    /// @param after exclusive; a revision that the bucket has not reached, as after it was recreated, counts as 0
    public KeyChangesView changes(long after) {
        long known = after > stream.lastSequence() ? 0 : after;
        BrowsePage page = browse(
                BrowseRequest.Direction.UP, Math.max(known, stream.lastSequence() - BrowseRequest.MESSAGES_MAX) + 1);
        long reached = page.next() - 1;
        return new KeyChangesView(
                matches(page), reached, reached - known - page.looked().all());
    }

    private BrowsePage browse(BrowseRequest.Direction direction, long fromInclusive) {
        return stream.browse(new BrowseRequest(
                direction,
                fromInclusive == NEWEST ? BrowseRequest.Start.END : BrowseRequest.Start.SEQUENCE,
                fromInclusive,
                BrowseRequest.MESSAGES_MAX,
                BrowseRequest.BYTES_MAX,
                BucketMessage.PREVIEW_BYTES,
                filter.where()));
    }

    private List<KeyRevision> matches(BrowsePage page) {
        String prefix = stream.prefix();
        return page.messages().stream()
                .filter(message -> message.subject().startsWith(prefix))
                .map(message -> BucketMessage.of(message)
                        .toRevision(message.subject().substring(prefix.length()), BucketMessage.PREVIEW_BYTES))
                .filter(revision -> filter.matches(revision.key()))
                .toList();
    }
}
