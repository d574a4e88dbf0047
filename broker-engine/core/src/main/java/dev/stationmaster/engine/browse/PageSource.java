package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowseRequest.Direction;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Prefetcher;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The [MessageReader] of one page, and the turn that waits for its background read. Confined to the group loop.
final class PageSource {
    /// A stream whose reads hang must not use up the pages that its group may serve at once.
    private static final long READ_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final GroupScope group;
    private final Prefetcher prefetcher;
    private final Direction direction;
    private @Nullable MessageReader reader;
    private Runnable onRead = () -> {};

    PageSource(GroupScope group, Prefetcher prefetcher, Direction direction) {
        this.group = group;
        this.prefetcher = prefetcher;
        this.direction = direction;
    }

    /// @param stream the one that has the page's stream name now
    MessageReader readerOf(PartitionView stream) {
        if (reader == null || !reader.stream().equals(stream)) {
            close();
            reader = direction == Direction.UP
                    ? prefetcher.ascending(stream, List::of, this::resume)
                    : prefetcher.descending(stream, this::resume);
        }
        return reader;
    }

    /// Runs `next` when the pending read has ended, or `onTimeout`, which must close this source.
    void await(Runnable next, Runnable onTimeout) {
        GroupScope.Timer timer = group.schedule(READ_TIMEOUT_NANOS, onTimeout);
        onRead = () -> {
            timer.cancel();
            next.run();
        };
    }

    /// A read may also end while a search filters what it has got so far. Nothing waits then.
    private void resume() {
        Runnable waiting = onRead;
        onRead = () -> {};
        waiting.run();
    }

    void close() {
        if (reader != null) {
            reader.close();
        }
    }
}
