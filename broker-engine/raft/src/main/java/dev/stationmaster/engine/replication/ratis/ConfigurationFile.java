package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.storage.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/// A replica's last applied configuration entry (`raft-meta.conf`). Its checksum comes first, as Protobuf field 2047,
/// which Ratis ignores. A file of Ratis or of an earlier release has none.
final class ConfigurationFile {
    private static final short CHECKSUM_TAG = (short) 0xFD7F;
    private static final int PREFIX_BYTES = Short.BYTES + Integer.BYTES;
    private static final Comparator<LogEntryProto> LOG_ORDER = Comparator.comparing(TermIndex::valueOf);

    private final Path file;

    ConfigurationFile(Path logDirectory) {
        this.file = logDirectory.resolve("raft-meta.conf");
    }

    Path path() {
        return file;
    }

    /// Empty if the file is damaged or missing.
    Optional<LogEntryProto> read() throws IOException {
        return Files.exists(file) ? decode(Files.readAllBytes(file)) : Optional.empty();
    }

    void write(LogEntryProto entry) throws IOException {
        byte[] body = entry.toByteArray();
        ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES).putShort(CHECKSUM_TAG);
        WholeFile.write(
                file, prefix.putInt(Checksums.crc32c(body, 0, body.length)).array(), body);
    }

    void write(long term, long index, RaftConfigurationProto configuration) throws IOException {
        write(LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(configuration)
                .build());
    }

    /// Stores a serialized entry, unless it is invalid or the file has a newer one. The group must be closed.
    void adopt(byte[] serialized) throws IOException {
        Optional<LogEntryProto> entry = decode(serialized);
        Optional<LogEntryProto> own = read();
        if (entry.isPresent()
                && Files.isDirectory(file.resolveSibling("."))
                && (own.isEmpty() || LOG_ORDER.compare(entry.get(), own.get()) > 0)) {
            write(entry.get());
        }
    }

    static Optional<LogEntryProto> decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length >= PREFIX_BYTES && in.getShort(0) == CHECKSUM_TAG) {
            if (in.getInt(Short.BYTES) != Checksums.crc32c(bytes, PREFIX_BYTES, bytes.length)) {
                return Optional.empty();
            }
            in.position(PREFIX_BYTES);
        }
        try {
            return Optional.of(LogEntryProto.parseFrom(in))
                    .filter(entry -> entry.hasConfigurationEntry()
                            && entry.getUnknownFields().asMap().isEmpty());
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }
}
