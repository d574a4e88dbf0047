package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Locale;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/// Streams the lines of standard input without their LF or CR LF, holding one line at a time. Not thread-safe.
///
/// [#hasNext] throws [LineTooLongException] or [EncodingException] when it reaches a line that it cannot return.
final class InputLines implements Iterator<byte[]> {
    private static final int DETECTION_BYTES = 4;
    /// A byte-order mark in UTF-8 and a carriage return, which do not count toward the limit.
    private static final int UNCOUNTED_UNITS_MAX = 4;

    private final InputStream in;
    private final long bytesMax;
    private final boolean isText;
    private final byte[] chunk = new byte[1 << 13];
    private int chunkPosition;
    private int chunkLength;
    private @Nullable Charset charset;
    private long lineNumber;
    /// Blank lines before `next`. They are held back until it is known that they are not trailing.
    private long blankLines;

    private byte @Nullable [] next;
    private boolean hasEnded;

    static final class LineTooLongException extends RuntimeException {
        LineTooLongException(long lineNumber, long bytesMax) {
            super(String.format(
                    Locale.ROOT, "Line %d of standard input exceeds the limit of %,d bytes", lineNumber, bytesMax));
        }
    }

    static final class EncodingException extends RuntimeException {
        EncodingException(long lineNumber, Charset encoding, byte invalid) {
            super(String.format(
                    "Line %d of standard input is not valid %s (byte 0x%02X). %s",
                    lineNumber,
                    encoding.name(),
                    invalid & 0xFF,
                    encoding.equals(UTF_8)
                            ? "It may be Windows-1252 or another legacy encoding; convert it to UTF-8"
                            : "Convert it to UTF-8"));
        }
    }

    private InputLines(InputStream in, long bytesMax, boolean isText) {
        this.in = new BufferedInputStream(in, 1 << 16);
        this.bytesMax = bytesMax;
        this.isText = isText;
    }

    /// Reads UTF-8, UTF-16 or UTF-32 and returns UTF-8, without byte-order marks and trailing blank lines.
    static InputLines text(InputStream in, long bytesMax) {
        return new InputLines(in, bytesMax, true);
    }

    /// Returns every line byte for byte.
    static InputLines binary(InputStream in, long bytesMax) {
        return new InputLines(in, bytesMax, false);
    }

    @Override
    public boolean hasNext() {
        try {
            while (next == null && !hasEnded) {
                byte[] line = readLine();
                if (line != null && line.length == 0 && isText) {
                    blankLines++;
                } else {
                    next = line;
                }
            }
        } catch (IOException cause) {
            throw new InvalidInputException("Cannot read standard input: " + cause.getMessage(), cause);
        }
        return next != null;
    }

    @Override
    public byte[] next() {
        if (!hasNext() || next == null) {
            throw new NoSuchElementException();
        }
        if (blankLines > 0) {
            blankLines--;
            return new byte[0];
        }
        byte[] line = next;
        next = null;
        return line;
    }

    private byte @Nullable [] readLine() throws IOException {
        if (charset == null) {
            charset = isText ? detectCharset() : UTF_8;
        }
        lineNumber++;
        byte[] raw = readUntil("\n".getBytes(charset));
        if (hasEnded && raw.length == 0) {
            return null;
        }
        byte[] line = isText ? toUtf8(raw, charset) : raw;
        int length = line.length > 0 && line[line.length - 1] == '\r' ? line.length - 1 : line.length;
        if (length > bytesMax) {
            throw new LineTooLongException(lineNumber, bytesMax);
        }
        return length == line.length ? line : Arrays.copyOf(line, length);
    }

    /// Does not wait for input beyond the first line, which someone may be typing.
    private Charset detectCharset() throws IOException {
        in.mark(DETECTION_BYTES);
        ByteArrayOutputStream start = new ByteArrayOutputStream();
        while (start.size() < DETECTION_BYTES) {
            int read = in.read();
            if (read < 0) {
                break;
            }
            start.write(read);
            if (read == '\n' && in.available() == 0) {
                break;
            }
        }
        in.reset();
        return TextFiles.wideEncoding(start.toByteArray()).orElse(UTF_8);
    }

    /// @param lineFeed one code unit of the input's encoding
    private byte[] readUntil(byte[] lineFeed) throws IOException {
        int width = lineFeed.length;
        long rawBytesMax = (bytesMax + UNCOUNTED_UNITS_MAX + 1) * width;
        byte[] line = new byte[256];
        int length = 0;
        while (length < rawBytesMax) {
            if (chunkPosition == chunkLength && !fillChunk()) {
                return Arrays.copyOf(line, length);
            }
            if (length == line.length) {
                line = Arrays.copyOf(line, (int) Math.min(2L * length, rawBytesMax));
            }
            byte last = chunk[chunkPosition++];
            line[length++] = last;
            if (last == lineFeed[width - 1]
                    && length % width == 0
                    && Arrays.equals(line, length - width, length, lineFeed, 0, width)) {
                return Arrays.copyOf(line, length - width);
            }
        }
        throw new LineTooLongException(lineNumber, bytesMax);
    }

    private boolean fillChunk() throws IOException {
        chunkPosition = 0;
        chunkLength = Math.max(0, in.read(chunk));
        hasEnded = chunkLength == 0;
        return !hasEnded;
    }

    /// Any line may start with a byte-order mark, because the input may be several files joined together.
    private byte[] toUtf8(byte[] raw, Charset encoding) {
        ByteBuffer bytes = ByteBuffer.wrap(raw);
        CharBuffer text = CharBuffer.allocate(raw.length);
        if (encoding.newDecoder().decode(bytes, text, true).isError()) {
            throw new EncodingException(lineNumber, encoding, raw[bytes.position()]);
        }
        String line = text.flip().toString();
        return (line.startsWith("\uFEFF") ? line.substring(1) : line).getBytes(UTF_8);
    }
}
