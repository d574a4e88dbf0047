package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.subject.SubjectDictionary;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;

/// Some of the subjects that match a filter.
///
/// @param total how many match
/// @param messages for each subject of the page, ascending by subject
public record SubjectPage(int total, Map<String, Long> messages) {
    /// Selects a page from subject numbers, at 4 bytes for each match, and sorts only that page.
    static final class Builder {
        private final SubjectDictionary dictionary;
        private final SplittableRandom pivots = new SplittableRandom();
        private int[] numbers = new int[16];
        private int size;

        Builder(SubjectDictionary dictionary) {
            this.dictionary = dictionary;
        }

        void add(int number) {
            if (size == numbers.length) {
                numbers = Arrays.copyOf(numbers, Math.min(size * 2, dictionary.size()));
            }
            numbers[size++] = number;
        }

        SubjectPage build(int offset, int limit, IntToLongFunction messagesOf) {
            int end = (int) Math.min(size, (long) offset + limit);
            Map<String, Long> messages = new LinkedHashMap<>();
            if (offset < end) {
                sort(0, size, offset, end);
            }
            for (int at = offset; at < end; at++) {
                messages.put(dictionary.subject(numbers[at]), messagesOf.applyAsLong(numbers[at]));
            }
            return new SubjectPage(size, messages);
        }

        /// Quicksort of `[from, to)` that leaves parts outside of `[pageFrom, pageTo)` unsorted.
        private void sort(int from, int to, int pageFrom, int pageTo) {
            if (to - from < 2 || to <= pageFrom || from >= pageTo) {
                return;
            }
            swap(from, pivots.nextInt(from, to));
            int pivot = from;
            for (int at = from + 1; at < to; at++) {
                if (dictionary.compare(numbers[at], numbers[from]) < 0) {
                    swap(++pivot, at);
                }
            }
            swap(from, pivot);
            sort(from, pivot, pageFrom, pageTo);
            sort(pivot + 1, to, pageFrom, pageTo);
        }

        private void swap(int one, int other) {
            int number = numbers[one];
            numbers[one] = numbers[other];
            numbers[other] = number;
        }
    }
}
