package dev.stationmaster.engine.message;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads and writes a message's raw header block.
///
/// Layout: `NATS/1.0[ status][ description]⏎ (name:[ ]value⏎)* ⏎` with ⏎ = CR LF. Names keep their case, order and
/// repetition; a value's surrounding blanks are no part of it. A block is bytes that others may share: nothing here
/// changes one, every change makes a new block. What cannot be read as a line with a colon is skipped.
///
/// Clients may send any bytes as headers, and streams of older builds have kept them: everything here takes any bytes.
/// Source: NATS ADR-4.
public final class HeaderBlock {
    /// No headers at all.
    public static final byte[] NONE = new byte[0];

    private static final byte[] VERSION = "NATS/1.0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FIRST_LINE = "NATS/1.0\r\n".getBytes(StandardCharsets.US_ASCII);

    private HeaderBlock() {}

    /// One header line.
    public record Header(String name, String value) {}

    /// A block of these headers, in order; [#NONE] when there are none.
    public static byte[] of(List<Header> headers) {
        return headers.isEmpty() ? NONE : append(NONE, headers);
    }

    /// A block with one header.
    public static byte[] of(String name, String value) {
        return append(NONE, List.of(new Header(name, value)));
    }

    /// A block that says only a status, as `100 Idle Heartbeat`; headers may follow.
    public static byte[] status(int code, String description, List<Header> headers) {
        StringBuilder text = new StringBuilder(48).append("NATS/1.0 ").append(code);
        if (!description.isEmpty()) {
            text.append(' ').append(description);
        }
        text.append("\r\n");
        for (Header header : headers) {
            text.append(header.name()).append(": ").append(header.value()).append("\r\n");
        }
        return text.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    }

    /// Whether this is a header block: the version first, a blank line last. What lies between is read as far as it
    /// goes.
    public static boolean isWhole(byte[] block) {
        int length = block.length;
        return length >= VERSION.length + 4
                && Arrays.equals(block, 0, VERSION.length, VERSION, 0, VERSION.length)
                && (block[VERSION.length] == '\r' || block[VERSION.length] == ' ')
                && block[length - 1] == '\n'
                && block[length - 2] == '\r'
                && block[length - 3] == '\n'
                && block[length - 4] == '\r';
    }

    /// The block itself, [#NONE] when it is not whole: clients break off at what they cannot read.
    public static byte[] orNone(byte[] block) {
        return isWhole(block) ? block : NONE;
    }

    /// The block with a space in place of each CR or LF that is not part of a CR LF. Readers disagree on whether those
    /// end
    /// a line, so one could see a header that another does not.
    public static byte[] withoutBareLineEnds(byte[] block) {
        byte[] copy = null;
        for (int at = 0; at < block.length; at++) {
            boolean isBare = block[at] == '\n'
                    ? at == 0 || block[at - 1] != '\r'
                    : block[at] == '\r' && (at + 1 == block.length || block[at + 1] != '\n');
            if (isBare) {
                copy = copy == null ? block.clone() : copy;
                copy[at] = ' ';
            }
        }
        return copy == null ? block : copy;
    }

    /// The block with headers added before its end; a new block when there was none. A CR or LF in a header becomes a
    /// space.
    public static byte[] append(byte[] block, List<Header> headers) {
        StringBuilder text = new StringBuilder(64);
        for (Header header : headers) {
            text.append(HeaderText.singleLine(header.name()))
                    .append(": ")
                    .append(HeaderText.singleLine(header.value()))
                    .append("\r\n");
        }
        return appendLines(block, text);
    }

    /// As [#append], for lines that are written already.
    ///
    /// @param lines each ends in CR LF
    public static byte[] appendLines(byte[] block, CharSequence lines) {
        byte[] added = HeaderText.encode(lines + "\r\n");
        boolean whole = isWhole(block);
        byte[] start = whole ? block : FIRST_LINE;
        int startLength = whole ? block.length - 2 : start.length;
        byte[] made = Arrays.copyOf(start, startLength + added.length);
        System.arraycopy(added, 0, made, startLength, added.length);
        return made;
    }

    /// The block without status and description, which only a server says: a stored message that has them would be
    /// taken for the server's word. [#NONE] when nothing else is left.
    public static byte[] withoutStatus(byte[] block) {
        if (!isWhole(block) || block[VERSION.length] == '\r') {
            return block;
        }
        int rest = nextLine(block, 0);
        if (rest + 2 >= block.length) {
            return NONE;
        }
        byte[] made = Arrays.copyOf(FIRST_LINE, FIRST_LINE.length + block.length - rest);
        System.arraycopy(block, rest, made, FIRST_LINE.length, block.length - rest);
        return made;
    }

    /// The block without the headers of that exact name; [#NONE] when no header is left.
    public static byte[] without(byte[] block, String name) {
        List<Header> kept = new ArrayList<>(exactHeaders(block));
        if (!kept.removeIf(header -> header.name().equals(name))) {
            return block;
        }
        return of(kept);
    }

    /// Value of the first header with exactly this name, or null.
    public static @Nullable String value(byte[] block, String name) {
        return find(block, name, false);
    }

    /// Value of the first header with this name in any case, or null.
    public static @Nullable String valueIgnoreCase(byte[] block, String name) {
        return find(block, name, true);
    }

    /// Values of all headers with exactly this name, in order.
    public static List<String> values(byte[] block, String name) {
        List<String> values = new ArrayList<>(1);
        for (Header header : headers(block)) {
            if (header.name().equals(name)) {
                values.add(header.value());
            }
        }
        return values;
    }

    /// Headers whose name begins with one of these, in any case of letters, in order and with repetitions. One look at
    /// the block, and nothing is made where there are none.
    public static List<Header> headersOf(byte[] block, String... beginnings) {
        List<Header> headers = List.of();
        for (int start = nextLine(block, 0); start < block.length; start = nextLine(block, start)) {
            int colon = beginsWith(block, start, beginnings) ? colon(block, start) : -1;
            if (colon > start) {
                headers = headers.isEmpty() ? new ArrayList<>(4) : headers;
                headers.add(new Header(text(block, start, colon), valueAt(block, colon + 1)));
            }
        }
        return headers;
    }

    private static boolean beginsWith(byte[] block, int start, String[] beginnings) {
        for (String beginning : beginnings) {
            if (start + beginning.length() < block.length && isName(block, start, beginning, true)) {
                return true;
            }
        }
        return false;
    }

    /// All headers, in order, with repetitions. What is not valid UTF-8 reads as U+FFFD.
    public static List<Header> headers(byte[] block) {
        List<Header> headers = exactHeaders(block);
        headers.replaceAll(
                header -> new Header(HeaderText.printable(header.name()), HeaderText.printable(header.value())));
        return headers;
    }

    /// As [#headers], but decoded by [HeaderText], so that [#of] writes the same bytes again.
    public static List<Header> exactHeaders(byte[] block) {
        List<Header> headers = new ArrayList<>();
        for (int start = nextLine(block, 0); start < block.length; start = nextLine(block, start)) {
            int colon = colon(block, start);
            if (colon > start) {
                headers.add(new Header(HeaderText.decode(block, start, colon), exactValueAt(block, colon + 1)));
            }
        }
        return headers;
    }

    /// The three digits behind the version, 0 when there are none.
    public static int statusCode(byte[] block) {
        int at = VERSION.length;
        while (at < block.length && block[at] == ' ') {
            at++;
        }
        if (at + 3 > block.length || at == VERSION.length) {
            return 0;
        }
        int code = 0;
        for (int end = at + 3; at < end; at++) {
            int digit = block[at] - '0';
            if (digit < 0 || digit > 9) {
                return 0;
            }
            code = code * 10 + digit;
        }
        return code;
    }

    private static @Nullable String find(byte[] block, String name, boolean ignoreCase) {
        for (int start = nextLine(block, 0); start < block.length; start = nextLine(block, start)) {
            int end = start + name.length();
            if (end < block.length && block[end] == ':' && isName(block, start, name, ignoreCase)) {
                return valueAt(block, end + 1);
            }
        }
        return null;
    }

    private static boolean isName(byte[] block, int start, String name, boolean ignoreCase) {
        for (int i = 0; i < name.length(); i++) {
            int there = block[start + i];
            int wanted = name.charAt(i);
            if (there != wanted && !(ignoreCase && lower(there) == lower(wanted))) {
                return false;
            }
        }
        return true;
    }

    private static int lower(int c) {
        return c >= 'A' && c <= 'Z' ? c + 32 : c;
    }

    /// Start of the line after the one that `from` is in; the block's length when there is none.
    private static int nextLine(byte[] block, int from) {
        for (int at = from; at + 1 < block.length; at++) {
            if (block[at] == '\r' && block[at + 1] == '\n') {
                return at + 2;
            }
        }
        return block.length;
    }

    private static int colon(byte[] block, int start) {
        for (int at = start; at < block.length && block[at] != '\r'; at++) {
            if (block[at] == ':') {
                return at;
            }
        }
        return -1;
    }

    private static String valueAt(byte[] block, int from) {
        return HeaderText.printable(exactValueAt(block, from));
    }

    private static String exactValueAt(byte[] block, int from) {
        int end = from;
        while (end < block.length && !(block[end] == '\r' && end + 1 < block.length && block[end + 1] == '\n')) {
            end++;
        }
        int start = from;
        while (start < end && isBlank(block[start])) {
            start++;
        }
        while (end > start && isBlank(block[end - 1])) {
            end--;
        }
        return HeaderText.decode(block, start, end);
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b == '\t';
    }

    private static String text(byte[] block, int start, int end) {
        return new String(block, start, end - start, StandardCharsets.UTF_8);
    }
}
