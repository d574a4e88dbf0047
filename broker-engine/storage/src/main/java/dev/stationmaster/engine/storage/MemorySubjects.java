package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.subject.SubjectDictionary;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Subjects of a segment on the heap: of the one that grows, and of sealed ones with few subjects.
final class MemorySubjects implements SegmentSubjects {
    /// A segment is sealed at these, which bounds the heap of a growing segment and the work of sealing it.
    private static final int SUBJECTS_MAX = 1 << 16;

    private static final int NAME_BYTES_MAX = 8 << 20;

    private static final int RECORDS = 0;
    private static final int FIRST_SLOT = 1;
    private static final int LAST_SLOT = 2;

    /// A subject with its number and its UTF-8 bytes, which must not be changed.
    static final class Name {
        final String subject;
        final byte[] bytes;
        final int number;

        private Name(String subject, byte[] bytes, int number) {
            this.subject = subject;
            this.bytes = bytes;
            this.number = number;
        }
    }

    private final SubjectDictionary dictionary = new SubjectDictionary(3);
    private long nameBytes;
    private long allRecords;
    private @Nullable Name latest;

    /// The subject's name; it gets a number when it is new.
    Name name(String subject) {
        Name name = latest;
        if (name == null || !name.subject.equals(subject)) {
            byte[] bytes = subject.getBytes(StandardCharsets.UTF_8);
            int number = dictionary.find(bytes);
            name = new Name(subject, bytes, number == SubjectDictionary.ABSENT ? add(bytes) : number);
            latest = name;
        }
        return name;
    }

    /// Like [#name(String)] for UTF-8 bytes, which are decoded only if they differ from the previous subject.
    Name name(byte[] bytes, int from, int to) {
        Name name = latest;
        return name != null && Arrays.equals(name.bytes, 0, name.bytes.length, bytes, from, to)
                ? name
                : name(new String(bytes, from, to - from, StandardCharsets.UTF_8));
    }

    void onRecord(Name name, int slot) {
        int records = dictionary.get(name.number, RECORDS);
        if (records == 0) {
            dictionary.set(name.number, FIRST_SLOT, slot);
        }
        dictionary.set(name.number, RECORDS, records + 1);
        allRecords++;
        dictionary.set(name.number, LAST_SLOT, slot);
    }

    /// Adds the next subject of a summary.
    void restore(byte[] subject, int records, int firstSlot, int lastSlot) {
        int number = add(subject);
        allRecords += records;
        dictionary.set(number, RECORDS, records);
        dictionary.set(number, FIRST_SLOT, firstSlot);
        dictionary.set(number, LAST_SLOT, lastSlot);
    }

    private int add(byte[] subject) {
        nameBytes += subject.length;
        return dictionary.add(subject);
    }

    boolean isFull() {
        return size() >= SUBJECTS_MAX || nameBytes >= NAME_BYTES_MAX;
    }

    long heapBytes() {
        return dictionary.heapBytes();
    }

    @Override
    public @Nullable Entry find(String subject) {
        int number = dictionary.find(subject.getBytes(StandardCharsets.UTF_8));
        return number == SubjectDictionary.ABSENT ? null : entry(subject, number);
    }

    @Override
    public Entry entry(int number) {
        return entry(subject(number), number);
    }

    private Entry entry(String subject, int number) {
        return new Entry(
                subject,
                number,
                dictionary.get(number, RECORDS),
                dictionary.get(number, FIRST_SLOT),
                dictionary.get(number, LAST_SLOT));
    }

    @Override
    public String subject(int number) {
        Name name = latest;
        return name != null && name.number == number ? name.subject : dictionary.subject(number);
    }

    @Override
    public int size() {
        return dictionary.size();
    }

    @Override
    public long records() {
        return allRecords;
    }
}
