package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.SearchText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Which pieces of three bytes a letter has, as a Bloom filter: without the bits of a text it surely lacks the text,
/// with them it has to be looked at. An index of trigrams would answer faster, but made each letter several times as
/// dear to write.
///
/// Upper and lower case of ASCII are one. The filter is as long as the letter needs: a power of two of bits, of which a
/// third at most is set, unless the letter is very long. Its upper half can be laid over its lower one, as a piece's
/// bit
/// is the remainder of one number.
final class Pieces {
    private static final int BITS_MAX = 8192;
    private static final int LENGTH = 3;

    /// More make a search no sharper.
    private static final int ASKED_MAX = 16;

    private Pieces() {}

    static byte[] of(byte[] payload, String reason) {
        BitSet bits = new BitSet(BITS_MAX);
        numbers(payload).forEach(bits::set);
        numbers(reason.getBytes(StandardCharsets.UTF_8)).forEach(bits::set);
        int size = BITS_MAX;
        int set = bits.cardinality();
        while (size > Byte.SIZE && set * 6 <= size) {
            size /= 2;
            BitSet upper = bits.get(size, 2 * size);
            bits.clear(size, 2 * size);
            bits.or(upper);
        }
        return Arrays.copyOf(bits.toByteArray(), size / Byte.SIZE);
    }

    /// The condition for column `pieces` that letters with the text fulfil; `""` where the text has no piece that
    /// reasons and payloads would have alike.
    static String condition(String text) {
        // Most letters have customer-99's beginning and lack its end.
        return new SearchText(text)
                .literalRuns().reversed().stream()
                        .map(run -> run.getBytes(StandardCharsets.US_ASCII))
                        .flatMapToInt(bytes -> IntStream.iterate(bytes.length - LENGTH, at -> at >= 0, at -> at - 1)
                                .map(at -> number(bytes, at)))
                        .distinct()
                        .limit(ASKED_MAX)
                        .mapToObj(number -> "get_bit(pieces, " + number + " & (octet_length(pieces) * 8 - 1)) = 1")
                        .collect(Collectors.joining(" and "));
    }

    private static IntStream numbers(byte[] bytes) {
        return IntStream.rangeClosed(0, bytes.length - LENGTH).map(at -> number(bytes, at));
    }

    private static int number(byte[] bytes, int at) {
        int piece = lower(bytes[at]) << 16 | lower(bytes[at + 1]) << 8 | lower(bytes[at + 2]);
        return ((piece * 0x9E3779B1) >>> 16) % BITS_MAX;
    }

    private static int lower(byte letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + 'a' - 'A' : letter & 0xff;
    }
}
