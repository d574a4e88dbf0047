package dev.stationmaster.engine.input;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/// Reads users' files, with a size limit that is checked before they are in memory.
///
/// Text may be UTF-8, UTF-16 or UTF-32, with or without a byte-order mark; CR LF becomes LF. A legacy code page is
/// refused, because Windows-1252 cannot be told apart from the other code pages.
///
/// All methods throw [InvalidInputException] for a file that is missing, unreadable, too large or not text.
public final class TextFiles {
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 16;

    private TextFiles() {}

    public static String read(Path file, long maxBytes) {
        return decode(readBytes(file, maxBytes), file.toString());
    }

    /// Like [#read], but falls back to Windows-1252. For formats such as PEM, in which only ASCII has a meaning.
    public static String readLenient(Path file, long maxBytes) {
        byte[] bytes = readBytes(file, maxBytes);
        try {
            return decode(bytes, file.toString());
        } catch (InvalidInputException _) {
            int start = startsWith(bytes, 0xEF, 0xBB, 0xBF) ? 3 : 0;
            return normalize(new String(bytes, start, bytes.length - start, WINDOWS_1252));
        }
    }

    /// The content of a file, pipe or device, unchanged.
    public static byte[] readBytes(Path file, long maxBytes) {
        if (Files.isDirectory(file)) {
            throw new InvalidInputException("Cannot read " + file + ": it is a directory");
        }
        try (InputStream in = Files.newInputStream(file)) {
            long size = Files.isRegularFile(file) ? Files.size(file) : 0;
            if (size > maxBytes) {
                throw new InvalidInputException(String.format(
                        Locale.ROOT, "%s is %,d bytes, which exceeds the limit of %,d bytes", file, size, maxBytes));
            }
            return readBytes(in, file.toString(), maxBytes);
        } catch (NoSuchFileException e) {
            throw new InvalidInputException("Cannot read " + file + ": no such file", e);
        } catch (AccessDeniedException e) {
            throw new InvalidInputException("Cannot read " + file + ": permission denied", e);
        } catch (IOException e) {
            throw new InvalidInputException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /// Reads to the end, or to the first byte past the limit. Does not close the stream.
    ///
    /// @param name names the input in errors, such as `standard input`
    public static byte[] readBytes(InputStream in, String name, long maxBytes) {
        int limit = (int) Math.min(maxBytes, ARRAY_BYTES_MAX);
        byte[] bytes;
        try {
            bytes = in.readNBytes(limit + 1);
        } catch (IOException e) {
            throw new InvalidInputException("Cannot read " + name + ": " + e.getMessage(), e);
        }
        if (bytes.length > limit) {
            throw new InvalidInputException(String.format(
                    Locale.ROOT,
                    "%s is at least %,d bytes, which exceeds the limit of %,d bytes",
                    name,
                    bytes.length,
                    limit));
        }
        return bytes;
    }

    /// @param name names the input in errors
    public static String decode(byte[] bytes, String name) {
        Charset charset = wideEncoding(bytes).orElse(UTF_8);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean malformed = charset.newDecoder().decode(in, out, true).isError();
        String text = out.flip().toString();
        if (malformed) {
            throw new InvalidInputException(String.format(
                    Locale.ROOT,
                    "%s is not valid %s: byte 0x%02X in line %d. %s",
                    name,
                    charset.name(),
                    bytes[in.position()] & 0xFF,
                    text.chars().filter(character -> character == '\n').count() + 1,
                    charset.equals(UTF_8)
                            ? "It may be Windows-1252 or another legacy encoding; save it as UTF-8"
                            : "Save it as UTF-8"));
        }
        return normalize(text);
    }

    /// UTF-16 or UTF-32, detected by the byte-order mark or by the zero bytes of leading ASCII characters (RFC 4627,
    /// section 3). Needs the first four bytes.
    public static Optional<Charset> wideEncoding(byte[] bytes) {
        if (startsWith(bytes, 0xFF, 0xFE, 0, 0)) {
            return Optional.of(UTF_32LE);
        }
        if (startsWith(bytes, 0, 0, 0xFE, 0xFF)) {
            return Optional.of(UTF_32BE);
        }
        if (startsWith(bytes, 0xFF, 0xFE)) {
            return Optional.of(UTF_16LE);
        }
        if (startsWith(bytes, 0xFE, 0xFF)) {
            return Optional.of(UTF_16BE);
        }
        StringBuilder shape = new StringBuilder();
        for (int i = 0; i < Math.min(4, bytes.length); i++) {
            shape.append(bytes[i] == 0 ? '0' : 'x');
        }
        return switch (shape.toString()) {
            case "x000" -> Optional.of(UTF_32LE);
            case "000x" -> Optional.of(UTF_32BE);
            case "x0x0" -> Optional.of(UTF_16LE);
            case "0x0x" -> Optional.of(UTF_16BE);
            default -> Optional.empty();
        };
    }

    private static String normalize(String text) {
        return (text.startsWith("\uFEFF") ? text.substring(1) : text).replace("\r\n", "\n");
    }

    private static boolean startsWith(byte[] bytes, int... prefix) {
        for (int i = 0; i < prefix.length; i++) {
            if (i == bytes.length || (bytes[i] & 0xFF) != prefix[i]) {
                return false;
            }
        }
        return true;
    }
}
