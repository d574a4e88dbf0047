package dev.stationmaster.gateway.broker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Passes on what a broker sends, except that a header block which the NATS Java client cannot parse is replaced by
/// one header, [#WRAPPER], with the whole block in base64. The client's reader thread would otherwise end with an
/// exception. Confined to that thread.
///
/// Source: the NATS client protocol (`MSG`, `HMSG`) and ADR-4.
final class HeaderWrappingStream {
    static final String WRAPPER = "Stationmaster-Header-Block";

    private static final String CRLF = "\r\n";
    private static final int CHUNK_BYTES = 256;
    private static final Pattern STATUS_LINE = Pattern.compile("NATS/1\\.0 \\d{3}( [!-~][^\r\n]*)?\r\n");

    private final InputStream in;
    private final byte[] chunk = new byte[CHUNK_BYTES];

    /// The control line and header block of the current operation.
    private ByteBuffer head = ByteBuffer.allocate(0);

    /// What follows `head` unchanged: the payload and its CR LF.
    private int bodyBytesLeft;

    HeaderWrappingStream(InputStream source) {
        this.in = new BufferedInputStream(source);
    }

    /// As [InputStream#read(byte[], int, int)].
    int read(byte[] destination, int offset, int length) throws IOException {
        if (!head.hasRemaining() && bodyBytesLeft == 0) {
            try {
                head = ByteBuffer.wrap(nextHead().getBytes(ISO_8859_1));
            } catch (EOFException _) {
                return -1;
            }
        }
        if (head.hasRemaining()) {
            int count = Math.min(length, head.remaining());
            head.get(destination, offset, count);
            return count;
        }
        int count = in.read(destination, offset, Math.min(length, bodyBytesLeft));
        bodyBytesLeft -= Math.max(0, count);
        return count;
    }

    /// One character for each byte.
    private String nextHead() throws IOException {
        String line = readLine();
        boolean hasHeaders = line.startsWith("HMSG ");
        if (!hasHeaders && !line.startsWith("MSG ")) {
            return line;
        }
        int totalStart = line.lastIndexOf(' ') + 1;
        int totalBytes = size(line, totalStart, line.length() - CRLF.length());
        if (!hasHeaders) {
            bodyBytesLeft = totalBytes + CRLF.length();
            return line;
        }
        int sizesStart = line.lastIndexOf(' ', totalStart - 2) + 1;
        int headerBytes = size(line, sizesStart, totalStart - 1);
        byte[] bytes = in.readNBytes(headerBytes);
        if (bytes.length < headerBytes) {
            throw new EOFException();
        }
        int payloadBytes = totalBytes - headerBytes;
        bodyBytesLeft = payloadBytes + CRLF.length();
        String block = new String(bytes, ISO_8859_1);
        // A status on a stored message is the publisher's text, not a report of the broker.
        if (isParsable(block, !line.contains(" $JS.ACK."))) {
            return line + block;
        }
        String wrapped = "NATS/1.0\r\n" + WRAPPER + ":" + Base64.getEncoder().encodeToString(bytes) + CRLF + CRLF;
        return line.substring(0, sizesStart) + wrapped.length() + " " + (wrapped.length() + payloadBytes) + CRLF
                + wrapped;
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        while (true) {
            in.mark(CHUNK_BYTES);
            int count = in.read(chunk);
            if (count < 0) {
                throw new EOFException();
            }
            String text = new String(chunk, 0, count, ISO_8859_1);
            int end = text.indexOf('\n') + 1;
            if (end > 0) {
                in.reset();
                in.skipNBytes(end);
                return line.append(text, 0, end).toString();
            }
            line.append(text);
        }
    }

    private static int size(String line, int start, int end) throws IOException {
        try {
            return Integer.parseInt(line, start, end, 10);
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("Invalid size in protocol line: " + line.strip(), e);
        }
    }

    /// Whether the block is printable US-ASCII in lines of `name:value`, and cannot be mistaken for a wrapped one.
    private static boolean isParsable(String block, boolean mayHaveStatus) {
        int start = "NATS/1.0\r\n".length();
        if (!block.startsWith("NATS/1.0\r\n")) {
            Matcher status = STATUS_LINE.matcher(block);
            if (!mayHaveStatus || !status.lookingAt()) {
                return false;
            }
            start = status.end();
        }
        for (int end = block.indexOf(CRLF, start); end > start; end = block.indexOf(CRLF, start)) {
            int colon = block.indexOf(':', start, end);
            if (colon <= start
                    || !isAscii(block, start, colon, '!')
                    || !isAscii(block, colon, end, ' ')
                    || block.startsWith(WRAPPER, start)) {
                return false;
            }
            start = end + CRLF.length();
        }
        return start == block.length() - CRLF.length() && block.endsWith(CRLF);
    }

    private static boolean isAscii(String text, int start, int end, char lowest) {
        for (int i = start; i < end; i++) {
            if (text.charAt(i) < lowest || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }
}
