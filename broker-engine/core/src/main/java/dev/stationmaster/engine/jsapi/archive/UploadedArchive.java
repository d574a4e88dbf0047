package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// A validated archive file in any supported format, positioned at its first message. Not thread-safe.
public final class UploadedArchive implements Closeable {
    private static final int ERROR_LENGTH_MAX = 300;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    private final StreamArchive.Head head;
    private final ArchiveReader reader;

    private UploadedArchive(StreamArchive.Head head, ArchiveReader reader) {
        this.head = head;
        this.reader = reader;
    }

    private interface Format {
        ArchiveReader open(InputStream in) throws IOException;
    }

    /// Reads the whole file once to validate it.
    ///
    /// @param config of the stream to create
    /// @throws IOException if the archive is truncated or damaged, or needs a feature that is not supported
    public static UploadedArchive open(Path file, StreamConfig config) throws IOException {
        try {
            Format format = detect(file, config);
            MessageSummary messages = new MessageSummary(config);
            StreamArchive.Head head;
            try (InputStream in = decompress(file)) {
                ArchiveReader reader = format.open(in);
                for (StoredMessage message = reader.next(); message != null; message = reader.next()) {
                    messages.add(message);
                }
                head = reader.head(messages);
            }
            MessageSummary.requireSequence(head.lastSequence());
            return new UploadedArchive(head, format.open(decompress(file)));
        } catch (EOFException e) {
            throw new IOException("the archive is truncated", e);
        } catch (IOException e) {
            throw failure(String.valueOf(e.getMessage()), e);
        } catch (JacksonException | DateTimeException | IllegalArgumentException e) {
            throw failure("the archive has an invalid value: " + e.getMessage(), e);
        }
    }

    /// Errors may quote names and text from the archive, and are logged.
    private static IOException failure(String error, Exception cause) {
        String line = error.length() > ERROR_LENGTH_MAX ? error.substring(0, ERROR_LENGTH_MAX) + "..." : error;
        return new IOException(UNPRINTABLE.matcher(line).replaceAll("?"), cause);
    }

    private static Format detect(Path file, StreamConfig config) throws IOException {
        try (InputStream in = decompress(file)) {
            if (!(in instanceof S2InputStream)) {
                return StationmasterReader::new;
            }
            byte[] start = in.readNBytes(NatsArchiveReader.MAGIC.length());
            if (new String(start, StandardCharsets.ISO_8859_1).equals(NatsArchiveReader.MAGIC)) {
                return entries -> new NatsArchiveReader(entries, config);
            }
        }
        try (InputStream in = decompress(file)) {
            FileStoreContents contents = new FileStoreContents(in);
            return tar -> new FileStoreReader(tar, contents, config);
        }
    }

    private static InputStream decompress(Path file) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16);
        in.mark(1);
        boolean compressed = in.read() == S2InputStream.IDENTIFIER;
        in.reset();
        return compressed ? new S2InputStream(in) : in;
    }

    public StreamArchive.Head head() {
        return head;
    }

    /// Returns the next message, or null after the last one.
    public @Nullable StoredMessage next() throws IOException {
        return reader.next();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private static final class StationmasterReader implements ArchiveReader {
        private final InputStream in;
        private final StreamArchive.Reader reader;
        private final StreamArchive.Head head;

        StationmasterReader(InputStream in) throws IOException {
            this.in = in;
            this.reader = new StreamArchive.Reader(in);
            this.head = reader.head();
        }

        @Override
        public @Nullable StoredMessage next() throws IOException {
            StoredMessage message = reader.next();
            if (message == null && in.read() >= 0) {
                throw new IOException("unexpected data after the end of the archive");
            }
            return message;
        }

        @Override
        public StreamArchive.Head head(MessageSummary messages) {
            return head;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
