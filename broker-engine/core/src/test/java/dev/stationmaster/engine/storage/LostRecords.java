package dev.stationmaster.engine.storage;

import java.nio.file.Path;

/// For fake streams, which have no files to damage.
public final class LostRecords {
    private LostRecords() {}

    /// What a read throws for a message of which no replica has an intact copy.
    public static DamagedRecordException failure(long sequence) {
        return new DamagedRecordException(sequence, Path.of("lost.seg"), 0);
    }
}
