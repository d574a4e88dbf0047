package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Reads one archive from its start to its end.
interface ArchiveReader extends Closeable {
    /// Returns the next message, or null at the end of a complete archive.
    @Nullable
    StoredMessage next() throws IOException;

    /// Returns everything but the messages, once all of those are read.
    StreamArchive.Head head(MessageSummary messages) throws IOException;
}
