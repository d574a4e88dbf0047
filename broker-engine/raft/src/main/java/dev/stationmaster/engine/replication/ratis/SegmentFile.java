package dev.stationmaster.engine.replication.ratis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/// One file of a Ratis log, named `log_FIRST-LAST` or, while it is written, `log_inprogress_FIRST`.
///
/// Layout: `RaftLog1`, then for each entry `length:varint | LogEntryProto | crc32c:u32`, then preallocated zeros.
/// Ratis' own reader does not report where the valid entries end, and takes a damaged length for the end of the file.
///
/// @param lastIndex according to the name; [Long#MAX_VALUE] for an open file
record SegmentFile(Path path, long firstIndex, long lastIndex) {
    private static final Pattern NAME = Pattern.compile("log_(?:(\\d{1,18})-(\\d{1,18})|inprogress_(\\d{1,18}))");
    private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
    private static final int SECTOR_BYTES = 512;

    /// What follows the valid entries of a file.
    enum Tail {
        INTACT,
        /// An entry that lacks its end or a whole sector, as an interrupted write leaves it.
        TORN,
        DAMAGED
    }

    /// @param lastIndex of the valid entries; the index before the file if it has none
    /// @param validBytes where those entries end
    record Scan(SegmentFile file, long lastIndex, long validBytes, Tail tail) {
        boolean isEmpty() {
            return lastIndex < file.firstIndex();
        }

        boolean isFollowedBy(SegmentFile next) {
            return tail == Tail.INTACT && lastIndex + 1 == next.firstIndex();
        }

        String describeEnd() {
            return "entry " + (lastIndex + 1) + " at offset " + validBytes + " of " + file.path();
        }
    }

    /// The files of a directory in log order; none if it does not exist.
    static List<SegmentFile> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(file -> parse(file).stream())
                    .sorted(Comparator.comparingLong(SegmentFile::firstIndex).thenComparing(file -> !file.isOpen()))
                    .toList();
        }
    }

    private static Optional<SegmentFile> parse(Path path) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) {
            return Optional.empty();
        }
        return Optional.of(
                name.group(3) != null
                        ? new SegmentFile(path, Long.parseLong(name.group(3)), Long.MAX_VALUE)
                        : new SegmentFile(path, Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
    }

    boolean isOpen() {
        return lastIndex == Long.MAX_VALUE;
    }

    Path closedName(long last) {
        return path.resolveSibling("log_" + firstIndex + "-" + last);
    }

    /// Validates the file and passes on its valid entries, which share the memory of the whole file.
    Scan scan(Consumer<LogEntryProto> entries) throws IOException {
        byte[] bytes = read();
        long last = firstIndex - 1;
        if (!Arrays.equals(bytes, 0, Math.min(bytes.length, HEADER.length), HEADER, 0, HEADER.length)) {
            return new Scan(this, last, 0, tail(bytes, 0, HEADER.length));
        }
        int offset = HEADER.length;
        while (last < lastIndex) {
            int end = entryEnd(bytes, offset);
            LogEntryProto entry = end > bytes.length ? null : decode(bytes, offset, end);
            if (entry == null || entry.getIndex() != last + 1) {
                return new Scan(this, last, offset, tail(bytes, offset, end));
            }
            entries.accept(entry);
            last++;
            offset = end;
        }
        return new Scan(this, last, offset, Tail.INTACT);
    }

    /// Reads in pieces, because the JDK keeps a direct buffer of the largest read for each thread.
    byte[] read() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = new byte[Math.toIntExact(Files.size(path))];
            int length = 0;
            for (int count = 1; count > 0; length += count) {
                count = in.readNBytes(bytes, length, Math.min(bytes.length - length, 64 * 1024));
            }
            return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
        }
    }

    /// The bytes that store an entry at this offset; at 0 they include the file's header.
    static byte[] encode(LogEntryProto entry, long offset) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        entry.writeDelimitedTo(body);
        byte[] bytes = body.toByteArray();
        int headerBytes = offset == 0 ? HEADER.length : 0;
        return ByteBuffer.allocate(headerBytes + bytes.length + Integer.BYTES)
                .put(HEADER, 0, headerBytes)
                .put(bytes)
                .putInt(Checksums.crc32c(bytes, 0, bytes.length))
                .array();
    }

    /// Where the entry claims to end. An impossible length counts as 0.
    private static int entryEnd(byte[] bytes, int offset) {
        CodedInputStream in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        int length;
        try {
            length = in.readRawVarint32();
        } catch (IOException _) {
            length = 0;
        }
        boolean possible = length > 0 && length <= RaftSettings.ENTRY_LIMIT;
        return offset + in.getTotalBytesRead() + (possible ? length : 0) + Integer.BYTES;
    }

    private static @Nullable LogEntryProto decode(byte[] bytes, int offset, int end) {
        int checksumOffset = end - Integer.BYTES;
        if (ByteBuffer.wrap(bytes).getInt(checksumOffset) != Checksums.crc32c(bytes, offset, checksumOffset)) {
            return null;
        }
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes, offset, checksumOffset - offset)
                .newCodedInput();
        in.enableAliasing(true);
        try {
            in.readRawVarint32();
            return LogEntryProto.parseFrom(in);
        } catch (IOException _) {
            return null;
        }
    }

    private Tail tail(byte[] bytes, int offset, int end) {
        if (!isOpen()) {
            return Tail.DAMAGED;
        }
        if (isZero(bytes, offset, bytes.length)) {
            return Tail.INTACT;
        }
        for (int from = offset; from < end; from = nextSector(from)) {
            if (end > bytes.length || isZero(bytes, from, Math.min(nextSector(from), bytes.length))) {
                return Tail.TORN;
            }
        }
        return Tail.DAMAGED;
    }

    private static int nextSector(int offset) {
        return (offset / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    private static boolean isZero(byte[] bytes, int fromInclusive, int toExclusive) {
        for (int i = fromInclusive; i < toExclusive; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
