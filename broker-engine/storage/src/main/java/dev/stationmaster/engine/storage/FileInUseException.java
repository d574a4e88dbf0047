package dev.stationmaster.engine.storage;

import java.io.IOException;
import java.nio.file.Path;

/// A file could not be opened for an fsync, because another program has it open. Unlike after a failed fsync, nothing
/// was lost, and a later attempt can succeed.
public final class FileInUseException extends StorageException {
    public FileInUseException(Path file, IOException cause) {
        super("cannot open the file for an fsync; another program may have it open", file, 0, cause);
    }
}
