package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/// Reads the messages of the tar archive that [FileStoreContents] describes.
final class FileStoreReader implements ArchiveReader {
    private final TarArchiveInputStream tar;
    private final FileStoreContents contents;
    private final StreamConfig config;
    private boolean inBlock;

    FileStoreReader(InputStream in, FileStoreContents contents, StreamConfig config) {
        this.tar = new TarArchiveInputStream(in, StandardCharsets.UTF_8.name());
        this.contents = contents;
        this.config = config;
    }

    @Override
    public @Nullable StoredMessage next() throws IOException {
        while (true) {
            FileStoreRecord record = inBlock ? FileStoreRecord.read(tar) : null;
            if (record == null) {
                TarArchiveEntry entry = tar.getNextEntry();
                if (entry == null) {
                    return null;
                }
                inBlock = FileStoreContents.isBlock(entry.getName());
            } else if (record.message() != null && contents.remains(record.sequence())) {
                return record.message();
            }
        }
    }

    @Override
    public StreamArchive.Head head(MessageSummary messages) throws IOException {
        long last = contents.lastSequence();
        return new StreamArchive.Head(
                config,
                last + 1,
                last,
                messages.lastTimeNanos(),
                messages.originMarks(last),
                ArchivedConsumer.images(contents.consumers(), config, messages, last));
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }
}
