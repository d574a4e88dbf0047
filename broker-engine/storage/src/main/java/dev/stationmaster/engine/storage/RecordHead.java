package dev.stationmaster.engine.storage;

import java.util.Arrays;

/// A record of whose payload only the first bytes were read.
///
/// @param payloadBytes size of the whole payload
public record RecordHead(SegmentRecord record, int payloadBytes) {

    private static final int OBJECTS_BYTES = 160;

    /// An estimate.
    public int heapBytes() {
        return OBJECTS_BYTES + record.subject().length() + record.headers().length + record.payload().length;
    }

    static RecordHead of(SegmentRecord whole, int payloadBytesMax) {
        int size = whole.payload().length;
        return new RecordHead(
                size <= payloadBytesMax
                        ? whole
                        : new SegmentRecord(
                                whole.sequence(),
                                whole.timeNanos(),
                                whole.subject(),
                                whole.headers(),
                                Arrays.copyOf(whole.payload(), payloadBytesMax)),
                size);
    }
}
