package dev.stationmaster.engine.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads the beginning of large records, so that a list of large messages costs little. Of such a record only the
/// head's own checksum can be looked at. For one thread.
final class HeadReader {
    /// Smaller records are better read whole.
    private static final int LARGE = 16 * 1024;

    /// Mostly enough for subject and headers.
    private static final int FIRST_LOOK = 1024;

    private final ReadWindow window;
    private final RecordFormat format;

    /// Where a record is.
    record Place(AppendFile file, long offset, int length, long recordsEnd) {}

    HeadReader(ReadWindow window, RecordFormat format) {
        this.window = window;
        this.format = format;
    }

    /// Null where the record is to be read whole, because it is small or all of its payload is wanted.
    @Nullable
    RecordHead read(Place place, long sequence, int payloadBytesMax) {
        int length = place.length();
        if (length <= LARGE || payloadBytesMax >= length) {
            return null;
        }
        long offset = place.offset();
        int at = look(place, FIRST_LOOK + payloadBytesMax);
        boolean right = format.isHead(window.bytes(), at)
                && RecordFormat.length(window.bytes(), at) == length
                && RecordFormat.sequence(window.bytes(), at) == sequence;
        if (!right) {
            throw new DamagedRecordException(sequence, place.file().path(), offset);
        }
        boolean withHeaders = RecordFormat.hasHeaders(window.bytes(), at);
        int headersAt = RecordFormat.headersAt(window.bytes(), at) + (withHeaders ? 4 : 0);
        int headersLength = 0;
        if (withHeaders) {
            at = look(place, headersAt);
            headersLength = ByteBuffer.wrap(window.bytes()).getInt(at + headersAt - 4);
        }
        int payloadBytes = length - 4 - headersAt - headersLength;
        if (headersLength < 0 || payloadBytes < 0) {
            throw new DamagedRecordException(sequence, place.file().path(), offset);
        }
        if (payloadBytes <= payloadBytesMax) {
            return null;
        }
        int payloadAt = headersAt + headersLength;
        at = look(place, payloadAt + payloadBytesMax);
        byte[] bytes = window.bytes();
        SegmentRecord record = new SegmentRecord(
                sequence,
                RecordFormat.time(bytes, at),
                RecordFormat.subject(bytes, at),
                Arrays.copyOfRange(bytes, at + headersAt, at + payloadAt),
                Arrays.copyOfRange(bytes, at + payloadAt, at + payloadAt + payloadBytesMax));
        return new RecordHead(record, payloadBytes);
    }

    /// Makes the first bytes of the record readable in the window and says where they begin there.
    private int look(Place place, int wanted) {
        long next = place.offset() + place.length();
        return window.at(place.file(), place.offset(), Math.min(place.length(), wanted), next, place.recordsEnd());
    }
}
