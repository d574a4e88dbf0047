package dev.stationmaster.gateway.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Map;

/// Decodes the header values of a request, which Netty returns as one character for each byte.
///
/// HTTP defines no charset for them. curl and Go send UTF-8; browsers, Node.js and Python send ISO-8859-1. Text in
/// ISO-8859-1 is almost never valid UTF-8, so UTF-8 is tried first.
final class HeadEncoding {
    private HeadEncoding() {}

    static Headers decode(List<Map.Entry<String, String>> headers) {
        return new Headers(headers.stream()
                .map(header -> Map.entry(header.getKey(), decode(header.getValue())))
                .toList());
    }

    private static String decode(String received) {
        if (isAscii(received)) {
            return received;
        }
        try {
            return UTF_8.newDecoder()
                    .decode(ByteBuffer.wrap(received.getBytes(ISO_8859_1)))
                    .toString();
        } catch (CharacterCodingException _) {
            return received;
        }
    }

    private static boolean isAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0x7F) {
                return false;
            }
        }
        return true;
    }
}
