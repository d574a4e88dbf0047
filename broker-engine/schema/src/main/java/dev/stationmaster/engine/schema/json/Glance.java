package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.engine.schema.Utf8Payloads;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;

/// One pass over the bytes of a message that tells whether it surely fits. Confined to its caller.
///
/// Nearly all messages fit, and to make a tree of one costs a broker about as much as to store it
/// (`./bench broker schemas`).
/// So this looks first. It never refuses: wherever it is in doubt the [Judge] has the word, on one value or on the
/// whole message.
///
/// Each method takes the offset where a value begins and gives the one behind it, or [#DOUBT].
final class Glance {
    private static final int DOUBT = -1;

    /// These three are well within what the parser takes.
    private static final int DEPTH_MAX = 100;

    private static final int NAME_BYTES_MAX = 1_000;
    private static final int BYTES_MAX = 16 << 20;

    /// So many digits and each of these powers are exact as doubles, so their quotient is what the parser reads.
    private static final int DIGITS_MAX = 15;

    private static final double[] TENS = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14};

    private final byte[] in;
    private final Judge judge;
    private int depth;

    private Glance(byte[] in) {
        this.in = in;
        judge = new Judge(false, new Effort(in.length));
    }

    /// @throws OutOfTime as the judge does
    static boolean surelyFits(Outline root, byte[] payload) {
        if (!root.isPlain || payload.length > BYTES_MAX) {
            return false;
        }
        Glance glance = new Glance(payload);
        int end = glance.value(root, 0);
        return end != DOUBT && glance.blank(end) == payload.length;
    }

    /// Passes over blanks before the value.
    private int value(Outline outline, int before) {
        int from = blank(before);
        int first = sign(from);
        if (outline.isPlain) {
            if (first == '"') {
                return text(outline, from);
            }
            if (first <= '9') {
                return number(outline, from);
            }
        }
        int end = ++depth > DEPTH_MAX ? DOUBT : other(outline, first, from);
        depth--;
        return end;
    }

    private int other(Outline outline, int first, int from) {
        if (!outline.isPlain || outline.choices != null) {
            return judged(outline, from, value(Outline.ANY, from));
        }
        return switch (first) {
            case '{' -> allows(outline, Shape.OBJECT) ? object(outline, from) : DOUBT;
            case '[' -> allows(outline, Shape.LIST) ? list(outline, from) : DOUBT;
            case 't' -> allows(outline, Shape.BOOLEAN) ? word("true", from) : DOUBT;
            case 'f' -> allows(outline, Shape.BOOLEAN) ? word("false", from) : DOUBT;
            default -> allows(outline, Shape.NULL) ? word("null", from) : DOUBT;
        };
    }

    private static boolean allows(Outline outline, int type) {
        return (outline.types & type) != 0;
    }

    private int object(Outline outline, int from) {
        long missing = outline.required;
        int at = from;
        while (at != DOUBT) {
            at = blank(at);
            if (at > from && sign(at) != ',') {
                return sign(at) == '}' && missing == 0 ? at + 1 : DOUBT;
            }
            int name = blank(at + 1);
            if (sign(name) != '"') {
                return at == from && sign(name) == '}' && missing == 0 ? name + 1 : DOUBT;
            }
            int quote = Spellings.plainEnd(in, name + 1);
            int colon = blank(quote + 1);
            if (sign(quote) != '"' || quote - name > NAME_BYTES_MAX || sign(colon) != ':') {
                return DOUBT;
            }
            int index = outline.names.indexOf(in, name + 1, quote);
            missing &= index < 0 || index >= Long.SIZE ? -1 : ~(1L << index);
            at = value(index < 0 ? outline.rest : outline.properties[index], colon + 1);
        }
        return DOUBT;
    }

    private int list(Outline outline, int from) {
        Outline items = outline.items;
        int count = 0;
        int at = blank(from + 1);
        while (sign(at) != ']') {
            if (count > 0 && sign(at++) != ',') {
                return DOUBT;
            }
            at = value(items, at);
            if (at == DOUBT) {
                return DOUBT;
            }
            at = blank(at);
            count++;
        }
        Shape.Lists lists = outline.shape.lists;
        boolean fits = lists == null || (count >= lists.min() && count <= lists.max());
        return fits ? at + 1 : DOUBT;
    }

    private int text(Outline outline, int from) {
        int quote = Spellings.plainEnd(in, from + 1);
        if (sign(quote) != '"') {
            return judged(outline, from, textEnd(quote));
        }
        if (!allows(outline, Shape.TEXT)
                || (outline.choices != null && outline.choices.indexOf(in, from + 1, quote) < 0)) {
            return DOUBT;
        }
        Shape.Texts texts = outline.shape.texts;
        return (texts == null || fits(texts, outline.run, from + 1, quote - from - 1)) ? quote + 1 : DOUBT;
    }

    private boolean fits(Shape.Texts texts, @Nullable Run run, int from, int length) {
        if ((texts.pattern() == null || run != null) && texts.format() == null) {
            return length >= texts.min() && length <= texts.max() && (run == null || run.fits(in, from, from + length));
        }
        return judge.text(texts, new String(in, from, length, StandardCharsets.ISO_8859_1)) == null;
    }

    /// Behind the quote that ends a text, whether or not its escapes and characters are sound.
    private int textEnd(int from) {
        for (int at = from; at < in.length; at += in[at] == '\\' ? 2 : 1) {
            if (in[at] == '"') {
                return at + 1;
            }
        }
        return DOUBT;
    }

    private int number(Outline outline, int from) {
        int first = sign(from) == '-' ? from + 1 : from;
        int at = first;
        long digits = 0;
        while (isDigit(sign(at))) {
            digits = 10 * digits + (in[at++] - '0');
        }
        if (at == first || (in[first] == '0' && at > first + 1)) {
            return DOUBT;
        }
        int decimals = 0;
        if (sign(at) == '.' && isDigit(sign(at + 1))) {
            for (at++; isDigit(sign(at)); decimals++) {
                digits = 10 * digits + (in[at++] - '0');
            }
        }
        if (at - first > DIGITS_MAX || (sign(at) | ' ') == 'e') {
            return judged(outline, from, numberEnd(at));
        }
        double size = decimals == 0 ? (double) digits : digits / TENS[decimals];
        double number = first == from ? size : -size;
        boolean isAllowed = allows(outline, Shape.WHOLE) && (decimals == 0 || allows(outline, Shape.FRACTION));
        if (isAllowed && number > outline.above && number < outline.below) {
            return at;
        }
        return fits(outline, decimals == 0 ? LongNode.valueOf((long) number) : DoubleNode.valueOf(number)) ? at : DOUBT;
    }

    private int numberEnd(int from) {
        int at = from;
        while (isDigit(sign(at)) || "eE+-".indexOf(sign(at)) >= 0) {
            at++;
        }
        return at;
    }

    private static boolean isDigit(int sign) {
        return sign >= '0' && sign <= '9';
    }

    private int word(String word, int from) {
        for (int i = 0; i < word.length(); i++) {
            if (sign(from + i) != word.charAt(i)) {
                return DOUBT;
            }
        }
        return from + word.length();
    }

    /// Leaves one value to the parser and the judge.
    private int judged(Outline outline, int from, int end) {
        if (end == DOUBT
                || Utf8Payloads.invalidOffset(in, from, end) >= 0
                || TokenLimit.violation(in, from, end - from).isPresent()) {
            return DOUBT;
        }
        try {
            return fits(outline, Library.JSON.readTree(in, from, end - from)) ? end : DOUBT;
        } catch (JacksonException _) {
            return DOUBT;
        }
    }

    private boolean fits(Outline outline, JsonNode value) {
        return judge.check(outline.shape, value) == null;
    }

    private int blank(int from) {
        return sign(from) > ' ' ? from : blankEnd(from);
    }

    private int blankEnd(int from) {
        int at = from;
        while (at < in.length && (in[at] == ' ' || in[at] == '\n' || in[at] == '\r' || in[at] == '\t')) {
            at++;
        }
        return at;
    }

    /// 0 behind the end.
    private int sign(int at) {
        return at < in.length ? in[at] : 0;
    }
}
