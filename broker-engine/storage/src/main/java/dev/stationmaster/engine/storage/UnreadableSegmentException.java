package dev.stationmaster.engine.storage;

import java.nio.file.Path;

/// A segment's records are so damaged that its index cannot be rebuilt. Only another replica's files repair that.
public final class UnreadableSegmentException extends StorageException {
    public UnreadableSegmentException(String problem, Path file, long offset) {
        super(problem, file, offset, null);
    }
}
