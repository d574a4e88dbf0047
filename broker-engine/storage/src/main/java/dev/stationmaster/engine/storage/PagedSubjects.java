package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.subject.SubjectHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Subjects of a sealed segment that has many, read from its summary in blocks of 16. The heap holds about 7 bytes
/// for each: a hash table of `number + 1:23 | fingerprint:9`, and the offset and checksum of each block.
final class PagedSubjects implements SegmentSubjects {
    private static final int BLOCK_SUBJECTS = 16;
    private static final int FINGERPRINT_BITS = 9;
    private static final int FINGERPRINT_MASK = (1 << FINGERPRINT_BITS) - 1;

    private final AppendFile file;
    private final SegmentSummary.Footer footer;
    private final Supplier<SegmentSubjects> rebuild;
    private final int[] slots;
    private final int[] blockOffsets;
    private final int[] blockChecksums;

    private long records;
    private int loadedBlock = -1;
    private ByteBuffer block = ByteBuffer.allocate(0);

    /// Answers in place of the summary once a block of it was found damaged.
    private @Nullable SegmentSubjects rebuilt;

    private PagedSubjects(AppendFile file, SegmentSummary.Footer footer, Supplier<SegmentSubjects> rebuild) {
        this.file = file;
        this.footer = footer;
        this.rebuild = rebuild;
        this.slots = new int[footer.subjects() + footer.subjects() / 2 + 1];
        this.blockChecksums = new int[Math.ceilDiv(footer.subjects(), BLOCK_SUBJECTS)];
        this.blockOffsets = new int[blockChecksums.length + 1];
    }

    /// Reads the subjects of the summary once to index them.
    ///
    /// @param rebuild makes the subjects from the segment's records
    /// @return null when they are damaged
    static @Nullable PagedSubjects open(
            AppendFile file, SegmentSummary.Footer footer, Supplier<SegmentSubjects> rebuild) {
        PagedSubjects subjects = new PagedSubjects(file, footer, rebuild);
        return subjects.index() ? subjects : null;
    }

    private boolean index() {
        ReadWindow window = new ReadWindow();
        CRC32C whole = new CRC32C();
        CRC32C ofBlock = new CRC32C();
        long end = footer.entriesAt();
        long offset = footer.recordsEnd();
        for (int number = 0; number < size(); number++) {
            if (offset + SegmentSummary.SUBJECT_FIXED > end) {
                return false;
            }
            int at = window.at(file, offset, Short.BYTES, offset, end);
            int nameBytes = (window.bytes()[at] & 0xFF) << 8 | (window.bytes()[at + 1] & 0xFF);
            int length = SegmentSummary.SUBJECT_FIXED + nameBytes;
            if (offset + length > end) {
                return false;
            }
            at = window.at(file, offset, length, offset + length, end);
            put(SubjectHash.of(window.bytes(), at + Short.BYTES, nameBytes), number);
            records += ByteBuffer.wrap(window.bytes()).getInt(at + Short.BYTES + nameBytes);
            if (number % BLOCK_SUBJECTS == 0) {
                ofBlock.reset();
            }
            whole.update(window.bytes(), at, length);
            ofBlock.update(window.bytes(), at, length);
            offset += length;
            blockChecksums[number / BLOCK_SUBJECTS] = (int) ofBlock.getValue();
            blockOffsets[number / BLOCK_SUBJECTS + 1] = (int) (offset - footer.recordsEnd());
        }
        return offset == end && (int) whole.getValue() == footer.subjectsCrc();
    }

    private void put(int hash, int number) {
        int at = home(hash);
        while (slots[at] != 0) {
            at = (at + 1) % slots.length;
        }
        slots[at] = (number + 1) << FINGERPRINT_BITS | (hash & FINGERPRINT_MASK);
    }

    private int home(int hash) {
        return (int) ((Integer.toUnsignedLong(hash) * slots.length) >>> Integer.SIZE);
    }

    @Override
    public @Nullable Entry find(String subject) {
        byte[] bytes = subject.getBytes(StandardCharsets.UTF_8);
        int hash = SubjectHash.of(bytes, 0, bytes.length);
        for (int at = home(hash); slots[at] != 0; at = (at + 1) % slots.length) {
            if (((slots[at] ^ hash) & FINGERPRINT_MASK) == 0) {
                Entry entry = entry((slots[at] >>> FINGERPRINT_BITS) - 1);
                if (entry.subject().equals(subject)) {
                    return entry;
                }
            }
        }
        return null;
    }

    @Override
    public Entry entry(int number) {
        if (rebuilt == null && !tryLoad(number / BLOCK_SUBJECTS)) {
            rebuilt = rebuild.get();
        }
        if (rebuilt != null) {
            return rebuilt.entry(number);
        }
        int at = 0;
        for (int before = number % BLOCK_SUBJECTS; before > 0; before--) {
            at += SegmentSummary.SUBJECT_FIXED + Short.toUnsignedInt(block.getShort(at));
        }
        int nameBytes = Short.toUnsignedInt(block.getShort(at));
        String subject = new String(block.array(), at + Short.BYTES, nameBytes, StandardCharsets.UTF_8);
        block.position(at + Short.BYTES + nameBytes);
        return new Entry(subject, number, block.getInt(), block.getInt(), block.getInt());
    }

    /// @return false when the block is damaged
    private boolean tryLoad(int wanted) {
        if (wanted != loadedBlock) {
            byte[] bytes = new byte[blockOffsets[wanted + 1] - blockOffsets[wanted]];
            file.read(footer.recordsEnd() + blockOffsets[wanted], bytes, bytes.length);
            if (FileHeader.crc(bytes, 0, bytes.length) != blockChecksums[wanted]) {
                return false;
            }
            block = ByteBuffer.wrap(bytes);
            loadedBlock = wanted;
        }
        return true;
    }

    @Override
    public int size() {
        return footer.subjects();
    }

    @Override
    public long records() {
        return records;
    }
}
