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

/// Reads a text file of any size line by line, in the encodings of [TextFiles]. Confined to one thread.
final class TextLines implements Closeable {
    /// The largest payload in Base64, with its headers.
    static final int LINE_CHARS_MAX = 16 << 20;

    private static final int BUFFER_SIZE = 1 << 16;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
    private final CharBuffer chars = CharBuffer.allocate(BUFFER_SIZE).flip();
    private boolean hasEnded;
    private long number;
    private long bytesRead;

    TextLines(Path file) throws IOException {
        this.in = Files.newInputStream(file);
        byte[] start = in.readNBytes(4);
        this.decoder =
                TextFiles.wideEncoding(start).orElse(StandardCharsets.UTF_8).newDecoder();
        bytes.put(start).flip();
    }

    /// Of the last line, from 1.
    long number() {
        return number;
    }

    long bytesRead() {
        return bytesRead;
    }

    /// The next line with its LF, CR LF or CR; null at the end.
    ///
    /// @throws InvalidInputException if it is too long or not text
    @Nullable
    String next() throws IOException {
        number++;
        StringBuilder line = new StringBuilder();
        boolean isComplete = false;
        boolean isAfterCr = false;
        while (!isComplete && (chars.hasRemaining() || fill())) {
            int start = chars.position();
            while (!isComplete && chars.hasRemaining()) {
                char next = chars.get();
                if (isAfterCr && next != '\n') {
                    chars.position(chars.position() - 1);
                }
                isComplete = isAfterCr || next == '\n';
                isAfterCr = next == '\r';
            }
            line.append(chars.array(), start, chars.position() - start);
            if (line.length() > LINE_CHARS_MAX) {
                throw new InvalidInputException("it is longer than " + LINE_CHARS_MAX + " characters");
            }
        }
        if (line.isEmpty()) {
            return null;
        }
        return number == 1 && line.charAt(0) == '\uFEFF' ? line.substring(1) : line.toString();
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
                throw new InvalidInputException("it is not valid " + decoder.charset() + "; save the file as UTF-8");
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
