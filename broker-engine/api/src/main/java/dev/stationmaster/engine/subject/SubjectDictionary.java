package dev.stationmaster.engine.subject;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A hash table of subjects without an object for each: it numbers them from 0 and keeps a few `int` columns for its
/// owner. A subject costs its UTF-8 bytes, 20 bytes and 4 for each column.
///
/// ```
///  page of 256 subjects   cells   | hash | next in chain | head of bucket | offset | length | columns … | …
///                         names   | bytes of the subjects |
/// ```
///
/// It uses linear hashing with as many buckets as subjects: adding one splits one bucket, removing one merges two. So
/// no operation rehashes the table or copies more than a page, and memory is returned as subjects are removed.
///
/// Numbers are dense: [#remove] gives the removed number to the last subject. Not thread-safe.
public final class SubjectDictionary {
    public static final int ABSENT = -1;

    private static final int PAGE_BITS = 8;
    private static final int PAGE_SUBJECTS = 1 << PAGE_BITS;

    /// Headers of a page and its two arrays, and the reference to it.
    private static final int PAGE_OVERHEAD_BYTES = 72;

    private static final int HASH = 0;
    private static final int NEXT = 1;
    private static final int HEAD = 2;
    private static final int OFFSET = 3;
    private static final int LENGTH = 4;
    private static final int FIXED_CELLS = 5;

    private static final class Page {
        int[] cells = {};
        byte[] names = {};

        /// Where the next name goes.
        int end;

        /// Bytes below `end` that belong to a subject.
        int used;
    }

    private final int stride;
    private Page[] pages = {};
    private int size;
    private long heapBytes;

    /// @param columns `int` values for each subject, 0 at first
    public SubjectDictionary(int columns) {
        this.stride = FIXED_CELLS + columns;
    }

    public int size() {
        return size;
    }

    public long heapBytes() {
        return heapBytes;
    }

    /// The subject's number, or [#ABSENT].
    public int find(byte[] subject) {
        if (size == 0) {
            return ABSENT;
        }
        int hash = SubjectHash.of(subject, 0, subject.length);
        int number = cell(bucket(hash), HEAD);
        while (number != ABSENT && (cell(number, HASH) != hash || !isNamed(number, subject))) {
            number = cell(number, NEXT);
        }
        return number;
    }

    /// Adds a subject that is absent.
    ///
    /// @return its number
    public int add(byte[] subject) {
        int number = size;
        reserveCells(number);
        size++;
        setCell(number, HEAD, ABSENT);
        if (number > 0) {
            relink(parentBucket(number));
        }
        setCell(number, HASH, SubjectHash.of(subject, 0, subject.length));
        putName(number, subject);
        link(number);
        if (size % PAGE_SUBJECTS == 0) {
            compact(page(number), page(number).used);
        }
        return number;
    }

    /// Removes a subject; the last one takes its number.
    public void remove(int number) {
        int last = size - 1;
        unlink(number);
        freeName(number);
        if (number != last) {
            move(last, number);
        }
        size--;
        if (last > 0) {
            relink(last);
        }
        Page page = page(last);
        Arrays.fill(page.cells, cellsAt(last), cellsAt(last) + stride, 0);
        if (last % PAGE_SUBJECTS == 0) {
            heapBytes -= PAGE_OVERHEAD_BYTES + 4L * page.cells.length + page.names.length;
            Arrays.fill(pages, last >> PAGE_BITS, (last >> PAGE_BITS) + 1, null);
        }
    }

    public void clear() {
        pages = new Page[0];
        size = 0;
        heapBytes = 0;
    }

    public String subject(int number) {
        return new String(page(number).names, cell(number, OFFSET), cell(number, LENGTH), StandardCharsets.UTF_8);
    }

    public byte[] bytes(int number) {
        int offset = cell(number, OFFSET);
        return Arrays.copyOfRange(page(number).names, offset, offset + cell(number, LENGTH));
    }

    /// Orders two subjects by their bytes.
    public int compare(int one, int other) {
        int oneAt = cell(one, OFFSET);
        int otherAt = cell(other, OFFSET);
        return Arrays.compareUnsigned(
                page(one).names,
                oneAt,
                oneAt + cell(one, LENGTH),
                page(other).names,
                otherAt,
                otherAt + cell(other, LENGTH));
    }

    public int get(int number, int column) {
        return cell(number, FIXED_CELLS + column);
    }

    public void set(int number, int column, int value) {
        setCell(number, FIXED_CELLS + column, value);
    }

    /// The value in this column and the next.
    public long getLong(int number, int column) {
        return (long) get(number, column) << 32 | (get(number, column + 1) & 0xFFFF_FFFFL);
    }

    public void setLong(int number, int column, long value) {
        set(number, column, (int) (value >>> 32));
        set(number, column + 1, (int) value);
    }

    private boolean isNamed(int number, byte[] subject) {
        int offset = cell(number, OFFSET);
        return Arrays.equals(page(number).names, offset, offset + cell(number, LENGTH), subject, 0, subject.length);
    }

    private int bucket(int hash) {
        int mask = -1 >>> Integer.numberOfLeadingZeros(size);
        return (hash & mask) < size ? hash & mask : hash & (mask >>> 1);
    }

    private static int parentBucket(int bucket) {
        return bucket - Integer.highestOneBit(bucket);
    }

    /// Puts the subjects of a bucket where they belong at the present size.
    private void relink(int bucket) {
        int number = cell(bucket, HEAD);
        setCell(bucket, HEAD, ABSENT);
        while (number != ABSENT) {
            int next = cell(number, NEXT);
            link(number);
            number = next;
        }
    }

    private void link(int number) {
        int bucket = bucket(cell(number, HASH));
        setCell(number, NEXT, cell(bucket, HEAD));
        setCell(bucket, HEAD, number);
    }

    private void unlink(int number) {
        int previous = bucket(cell(number, HASH));
        int link = HEAD;
        while (cell(previous, link) != number) {
            previous = cell(previous, link);
            link = NEXT;
        }
        setCell(previous, link, cell(number, NEXT));
    }

    private void move(int from, int to) {
        unlink(from);
        byte[] name = bytes(from);
        freeName(from);
        putName(to, name);
        setCell(to, HASH, cell(from, HASH));
        for (int column = FIXED_CELLS; column < stride; column++) {
            setCell(to, column, cell(from, column));
        }
        link(to);
    }

    private void reserveCells(int number) {
        int index = number >> PAGE_BITS;
        if (number % PAGE_SUBJECTS == 0) {
            if (index == pages.length) {
                pages = Arrays.copyOf(pages, Math.max(1, index * 2));
            }
            pages[index] = new Page();
            heapBytes += PAGE_OVERHEAD_BYTES;
        }
        Page page = pages[index];
        if (cellsAt(number) == page.cells.length) {
            int length = Math.max(stride, page.cells.length * 4);
            heapBytes += 4L * (length - page.cells.length);
            page.cells = Arrays.copyOf(page.cells, length);
        }
    }

    private void putName(int number, byte[] name) {
        Page page = page(number);
        int length = name.length;
        int needed = page.used + length;
        if (page.end + length > page.names.length || page.names.length > 4 * needed) {
            boolean isLastPage = number >> PAGE_BITS == (size - 1) >> PAGE_BITS;
            compact(page, isLastPage ? needed * 2 : needed + needed / 8);
        }
        System.arraycopy(name, 0, page.names, page.end, length);
        setCell(number, OFFSET, length == 0 ? 0 : page.end);
        setCell(number, LENGTH, length);
        page.end += length;
        page.used += length;
    }

    private void freeName(int number) {
        page(number).used -= cell(number, LENGTH);
        setCell(number, OFFSET, 0);
        setCell(number, LENGTH, 0);
    }

    /// Copies the page's names, without the gaps of removed ones, into an array of this size.
    private void compact(Page page, int capacity) {
        byte[] names = new byte[capacity];
        int end = 0;
        for (int at = 0; at < page.cells.length; at += stride) {
            int length = page.cells[at + LENGTH];
            if (length > 0) {
                System.arraycopy(page.names, page.cells[at + OFFSET], names, end, length);
                page.cells[at + OFFSET] = end;
                end += length;
            }
        }
        heapBytes += capacity - page.names.length;
        page.names = names;
        page.end = end;
    }

    private Page page(int number) {
        return pages[number >> PAGE_BITS];
    }

    private int cellsAt(int number) {
        return (number & (PAGE_SUBJECTS - 1)) * stride;
    }

    private int cell(int number, int cell) {
        return page(number).cells[cellsAt(number) + cell];
    }

    private void setCell(int number, int cell, int value) {
        page(number).cells[cellsAt(number) + cell] = value;
    }
}
