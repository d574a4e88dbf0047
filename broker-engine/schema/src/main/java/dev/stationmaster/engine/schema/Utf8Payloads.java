package dev.stationmaster.engine.schema;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/// Checks that a text payload is UTF-8 (RFC 8259, section 8.1). The JSON parser alone also accepts UTF-16, UTF-32 and
/// overlong sequences, which consumers cannot parse.
public final class Utf8Payloads {
    private static final int BUFFER_CHARS = 1024;

    private Utf8Payloads() {}

    /// Empty if the payload is UTF-8 text.
    public static Optional<Violation> check(byte[] payload) {
        int offset = invalidOffset(payload, 0, payload.length);
        if (offset < 0) {
            return Optional.empty();
        }
        String text = payload[offset] == 0
                ? "the payload is not UTF-8 text: NUL byte at offset " + offset + " (UTF-16 or binary data?)"
                : String.format(
                        Locale.ROOT,
                        "the payload is not valid UTF-8: byte 0x%02X at offset %d",
                        payload[offset],
                        offset);
        return Optional.of(new Violation("encoding", "", text));
    }

    /// The offset of the first malformed sequence, or of a NUL among the first two bytes, which marks UTF-16 or UTF-32.
    ///
    /// @return -1 if there is none
    public static int invalidOffset(byte[] bytes, int fromInclusive, int toExclusive) {
        for (int at = fromInclusive; at < Math.min(fromInclusive + 2, toExclusive); at++) {
            if (bytes[at] == 0) {
                return at;
            }
        }
        int at = fromInclusive;
        while (at < toExclusive && bytes[at] >= 0) {
            at++;
        }
        if (at == toExclusive) {
            return -1;
        }
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes, at, toExclusive - at);
        CharBuffer out = CharBuffer.allocate(Math.min(BUFFER_CHARS, in.remaining() + 1));
        CoderResult result;
        do {
            result = decoder.decode(in, out.clear(), true);
        } while (result.isOverflow());
        return result.isError() ? in.position() : -1;
    }
}
