package dev.stationmaster.engine.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// Converts between the bytes of a header name or value and a string, without loss.
///
/// Headers are usually UTF-8, but may be any bytes. A byte that is not part of valid UTF-8 becomes the unpaired
/// surrogate U+DC00 + byte, which valid UTF-8 never decodes to (PEP 383). Many JSON parsers reject unpaired surrogates,
/// so such a string goes through [#printable] before it is shown.
public final class HeaderText {
    private static final int ESCAPE_BASE = 0xDC00;
    private static final byte[] REPLACEMENT = "\uFFFD".getBytes(UTF_8);

    private HeaderText() {}

    /// The bytes from `start`, inclusive, to `end`, exclusive.
    public static String decode(byte[] bytes, int start, int end) {
        String text = new String(bytes, start, end - start, UTF_8);
        if (text.indexOf('\uFFFD') < 0) {
            return text;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes, start, end - start);
        CharBuffer out = CharBuffer.allocate(end - start);
        CharsetDecoder decoder = UTF_8.newDecoder();
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (ESCAPE_BASE + Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }

    /// The inverse of [#decode]. Any other unpaired surrogate becomes U+FFFD.
    public static byte[] encode(String text) {
        if (isUnicode(text)) {
            return text.getBytes(UTF_8);
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        text.codePoints().forEach(codePoint -> {
            if (codePoint >= ESCAPE_BASE + 0x80 && codePoint <= ESCAPE_BASE + 0xFF) {
                bytes.write(codePoint - ESCAPE_BASE);
            } else if (isSurrogate(codePoint)) {
                bytes.writeBytes(REPLACEMENT);
            } else {
                bytes.writeBytes(Character.toString(codePoint).getBytes(UTF_8));
            }
        });
        return bytes.toByteArray();
    }

    /// The text with U+FFFD in place of what is not valid UTF-8.
    public static String printable(String text) {
        return isUnicode(text) ? text : new String(encode(text), UTF_8);
    }

    /// The exact bytes in base64, or null when [#printable] loses nothing.
    public static @Nullable String base64IfBinary(String text) {
        return isUnicode(text) ? null : Base64.getEncoder().encodeToString(encode(text));
    }

    /// The text with a space in place of each CR and LF, which would end the header's line.
    public static String singleLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    private static boolean isUnicode(String text) {
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (isSurrogate(codePoint)) {
                return false;
            }
            i += Character.charCount(codePoint);
        }
        return true;
    }

    private static boolean isSurrogate(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }
}
