package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.storage.IdLog;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Reads a stream's message IDs in the order of their sequences, within one turn of the group loop.
final class IdCursor {
    private final IdLog ids;
    private final ArrayDeque<Long> files;
    private int position;

    /// Starts at the first ID above the sequence.
    IdCursor(IdLog ids, long after) {
        this.ids = ids;
        this.files = new ArrayDeque<>(ids.files());
        while (!files.isEmpty() && !hasAbove(files.getFirst(), after)) {
            files.removeFirst();
        }
        for (int high = files.isEmpty() ? 0 : ids.entries(files.getFirst()); position < high; ) {
            int middle = (position + high) >>> 1;
            if (ids.read(files.getFirst(), middle).sequence() <= after) {
                position = middle + 1;
            } else {
                high = middle;
            }
        }
    }

    private boolean hasAbove(long file, long sequence) {
        int entries = ids.entries(file);
        return entries > 0 && ids.read(file, entries - 1).sequence() > sequence;
    }

    /// Null after the last one.
    IdLog.@Nullable Entry next() {
        while (!files.isEmpty() && position == ids.entries(files.getFirst())) {
            files.removeFirst();
            position = 0;
        }
        return files.isEmpty() ? null : ids.read(files.getFirst(), position++);
    }
}
