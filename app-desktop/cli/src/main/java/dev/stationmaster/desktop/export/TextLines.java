package dev.stationmaster.desktop.export;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.TextFiles;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Reads a text file of any size by lines or characters, in the encodings of [TextFiles]. Confined to one thread.
final class TextLines implements Closeable {
    /// The largest payload in Base64, with its headers.
    static final int LINE_CHARS_MAX = 16 << 20;

    private static final int BUFFER_SIZE = 1 << 16;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
    private final char[] buffer = new char[BUFFER_SIZE];
    private final CharBuffer chars = CharBuffer.wrap(buffer);
    private int position;
    private int limit;
    private boolean isAfterCr;
    private boolean hasEnded;
    private long line = 1;
    private long bytesRead;

    TextLines(Path file) throws IOException {
        this.in = Files.newInputStream(file);
        byte[] start = in.readNBytes(4);
        this.decoder =
                TextFiles.wideEncoding(start).orElse(StandardCharsets.UTF_8).newDecoder();
        bytes.put(start).flip();
    }

    /// Of the next character, from 1.
    long line() {
        return line;
    }

    long bytesRead() {
        return bytesRead;
    }

    /// The next line with its LF, CR LF or CR; null at the end.
    ///
    /// @throws InvalidInputException if it is too long or not text
    @Nullable
    String next() throws IOException {
        StringBuilder text = new StringBuilder();
        for (int next = read(); next >= 0; next = read()) {
            text.append((char) next);
            if (next == '\n' || (next == '\r' && peek() != '\n')) {
                break;
            }
            if (text.length() > LINE_CHARS_MAX) {
                throw new InvalidInputException("it is longer than " + LINE_CHARS_MAX + " characters");
            }
        }
        return text.isEmpty() ? null : text.toString();
    }

    /// The next character; -1 at the end.
    int read() throws IOException {
        int next = peek();
        if (next >= 0) {
            position++;
            if (next == '\r' || (next == '\n' && !isAfterCr)) {
                line++;
            }
            isAfterCr = next == '\r';
        }
        return next;
    }

    /// What [#read] will return.
    int peek() throws IOException {
        while (position == limit) {
            boolean isStart = limit == 0;
            if (!fill()) {
                return -1;
            }
            limit = chars.limit();
            position = isStart && buffer[0] == '\uFEFF' ? 1 : 0;
        }
        return buffer[position];
    }

    /// The characters before a malformed sequence are returned first, so that the error has the right line.
    private boolean fill() throws IOException {
        chars.clear();
        while (true) {
            CoderResult result = decoder.decode(bytes, chars, hasEnded);
            if (chars.position() > 0 || (hasEnded && !result.isError())) {
                return chars.flip().hasRemaining();
            }
            if (result.isError()) {
                throw new InvalidInputException("it is not valid " + decoder.charset()
                        + ". Save text as UTF-8; a binary payload can only be imported in Base64");
            }
            bytes.compact();
            int read = in.read(bytes.array(), bytes.position(), bytes.remaining());
            hasEnded = read < 0;
            bytesRead += Math.max(0, read);
            bytes.position(bytes.position() + Math.max(0, read)).flip();
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
