package dev.stationmaster.gateway.http;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.brotli.dec.BrotliInputStream;

/// Undoes the `Content-Encoding` of request bodies, one at a time.
///
/// Virtual threads are not time-sliced: two that only compute would stop all others on two cores. Thread-safe.
final class Unpacking {
    private static final int CODINGS_MAX = 4;
    private static final int PIECE = 64 * 1024;

    private final ReentrantLock turn = new ReentrantLock();

    /// @param header value of `Content-Encoding`, codings in the order in which they were applied
    /// @param body whole, so that nobody waits for a slow sender
    /// @param isKnown whether its sender has proved who he is; brotli is for those alone, since a few bytes of it
    ///     can ask for 16 MB of memory
    /// @throws BodyException 415 for a coding that we do not know, 400 for bytes that are not what it says, 413
    ///     for a result above the limit
    byte[] unpack(String header, byte[] body, long bytesMax, boolean isKnown) throws BodyException {
        List<String> codings = Stream.of(header.split(","))
                .map(coding -> coding.trim().toLowerCase(Locale.ROOT))
                .filter(coding -> !coding.isEmpty() && !coding.equals("identity"))
                .toList();
        if (codings.isEmpty()) {
            return body;
        }
        if (codings.size() > CODINGS_MAX) {
            throw new BodyException(
                    400, "Too many content encodings: " + codings.size() + " (expected: at most " + CODINGS_MAX + ")");
        }
        if (!isKnown && codings.contains("br")) {
            throw new BodyException(
                    415,
                    "Content-Encoding br is supported only for authenticated requests; use gzip, deflate or no compression");
        }
        turn.lock();
        try {
            byte[] unpacked = body;
            for (String coding : codings.reversed()) {
                unpacked = unpackOne(coding, unpacked, bytesMax);
            }
            return unpacked;
        } finally {
            turn.unlock();
        }
    }

    private static byte[] unpackOne(String coding, byte[] body, long bytesMax) throws BodyException {
        try (InputStream in = open(coding, body)) {
            return read(in, bytesMax);
        } catch (BodyException e) {
            throw e;
        } catch (IOException e) {
            throw new BodyException(400, "The body is not valid " + coding + ": " + e.getMessage());
        }
    }

    private static InputStream open(String coding, byte[] body) throws IOException {
        return switch (coding) {
            case "gzip", "x-gzip" -> new GZIPInputStream(new ByteArrayInputStream(body));
            case "deflate" -> new InflaterInputStream(new ByteArrayInputStream(body), new Inflater(!isZlib(body)));
            case "br" -> new BrotliInputStream(new ByteArrayInputStream(body));
            default ->
                throw new BodyException(
                        415,
                        "Content-Encoding " + coding + " is not supported; use gzip, deflate, br or no compression");
        };
    }

    /// Some clients send bare deflate, some the zlib format that RFC 9110 asks for.
    private static boolean isZlib(byte[] body) {
        return body.length > 1 && (body[0] & 0x0f) == 8 && (((body[0] & 0xff) << 8) | (body[1] & 0xff)) % 31 == 0;
    }

    @SuppressWarnings("ThreadPriorityCheck") // Nothing rests on it but how long others wait.
    private static byte[] read(InputStream in, long bytesMax) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        byte[] piece = new byte[PIECE];
        for (int n = in.readNBytes(piece, 0, PIECE); n > 0; n = in.readNBytes(piece, 0, PIECE)) {
            if (out.size() + n > bytesMax) {
                throw new BodyException(
                        413,
                        String.format(
                                Locale.ROOT,
                                "Request Entity Too Large: decompressed body of at least %,d bytes exceeds the limit of %,d bytes",
                                out.size() + n,
                                bytesMax));
            }
            out.write(piece, 0, n);
            Thread.yield();
        }
        return out.toByteArray();
    }
}
