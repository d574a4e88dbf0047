package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.Payload.Kind;
import dev.stationmaster.desktop.control.Payload.Piece;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// A text in rows of its lines. A line that is long goes on in the next row, without colours: a view that lays out
/// thousands of signs in a row stands still.
final class TextRows implements CodeRows {
    private static final int LONG = 200;

    private final String text;
    private final boolean isJson;
    private final Function<String, Kind> colour;
    private final int[] starts;
    private final int[] ends;

    /// @param isJson whether it was laid out as JSON: a line holds whole tokens
    TextRows(String text, boolean isJson) {
        this(text, isJson, row -> Kind.PLAIN);
    }

    /// @param colour of a row that is no JSON
    TextRows(String text, Function<String, Kind> colour) {
        this(text, false, colour);
    }

    private TextRows(String text, boolean isJson, Function<String, Kind> colour) {
        this.text = text;
        this.isJson = isJson;
        this.colour = colour;
        int[] from = new int[16];
        int[] to = new int[16];
        int rows = 0;
        int at = 0;
        int lineEnd = -1;
        while (at <= text.length()) {
            if (at > lineEnd) {
                int newline = text.indexOf('\n', at);
                lineEnd = newline < 0 ? text.length() : newline;
            }
            int end = cut(at, lineEnd);
            if (rows == from.length) {
                from = Arrays.copyOf(from, 2 * rows);
                to = Arrays.copyOf(to, 2 * rows);
            }
            from[rows] = at;
            to[rows++] = end > at && text.charAt(end - 1) == '\r' ? end - 1 : end;
            at = end < lineEnd ? end : lineEnd + 1;
        }
        starts = Arrays.copyOf(from, rows);
        ends = Arrays.copyOf(to, rows);
    }

    /// Never inside a pair of surrogates, nor before a sign that stands on another.
    private int cut(int start, int lineEnd) {
        if (lineEnd - start <= LONG) {
            return lineEnd;
        }
        int end = start + LONG;
        while (end > start + LONG / 2 && !isBorder(end)) {
            end--;
        }
        return end;
    }

    private boolean isBorder(int at) {
        char next = text.charAt(at);
        int type = Character.getType(next);
        return !Character.isLowSurrogate(next)
                && type != Character.NON_SPACING_MARK
                && type != Character.ENCLOSING_MARK
                && next != '\u200d'
                && text.charAt(at - 1) != '\u200d';
    }

    @Override
    public int size() {
        return starts.length;
    }

    @Override
    public String row(int index) {
        String row = text.substring(starts[index], ends[index]);
        return VisibleText.line(row);
    }

    /// Whether the row is a whole line.
    private boolean isWhole(int index) {
        boolean begins = starts[index] == 0 || text.charAt(starts[index] - 1) == '\n';
        return begins && (index + 1 == size() || starts[index + 1] > ends[index]);
    }

    @Override
    public List<Piece> pieces(int index) {
        String row = row(index);
        if (!isJson || !isWhole(index)) {
            return row.isEmpty() ? List.of() : List.of(new Piece(colour.apply(row), row));
        }
        List<Piece> pieces = new ArrayList<>();
        int key = row.length() - row.stripLeading().length();
        int at = 0;
        // A key with the signs around it is one piece: each costs the view time.
        if (key < row.length() && row.charAt(key) == '"' && row.startsWith(": ", end(row, key))) {
            at = end(row, key) + 2;
            pieces.add(new Piece(Kind.KEY, row.substring(0, at)));
        }
        while (at < row.length()) {
            int end = end(row, at);
            char first = row.charAt(at);
            Kind kind = first == '"'
                    ? Kind.TEXT
                    : isMark(first) ? Kind.MARK : Character.isDigit(first) || first == '-' ? Kind.NUMBER : Kind.WORD;
            pieces.add(new Piece(kind, row.substring(at, end)));
            at = end;
        }
        return pieces;
    }

    private static boolean isMark(char sign) {
        return " {}[],:".indexOf(sign) >= 0;
    }

    /// Where the token ends that begins here.
    private static int end(String row, int at) {
        int end = at + 1;
        if (row.charAt(at) == '"') {
            while (end < row.length() && row.charAt(end) != '"') {
                end += row.charAt(end) == '\\' ? 2 : 1;
            }
            return Math.min(row.length(), end + 1);
        }
        boolean marks = isMark(row.charAt(at));
        while (end < row.length() && row.charAt(end) != '"' && isMark(row.charAt(end)) == marks) {
            end++;
        }
        return end;
    }

    @Override
    public boolean opens(int index) {
        return isJson
                && isWhole(index)
                && ends[index] > starts[index]
                && "{[".indexOf(text.charAt(ends[index] - 1)) >= 0;
    }

    @Override
    public int closing(int index) {
        if (!opens(index)) {
            return index;
        }
        int depth = indentation(index);
        int row = index + 1;
        while (row < size() && (indentation(row) > depth || !isWhole(row))) {
            row++;
        }
        return Math.min(row, size() - 1);
    }

    private int indentation(int index) {
        int at = starts[index];
        while (at < ends[index] && text.charAt(at) == ' ') {
            at++;
        }
        return at - starts[index];
    }

    @Override
    public String copy(Place from, Place to) {
        return text.substring(offset(from), offset(to));
    }

    private int offset(Place place) {
        return Math.min(starts[place.row()] + place.column(), ends[place.row()]);
    }

    @Override
    public List<Place> find(String wanted, int max) {
        List<Place> places = new ArrayList<>();
        String lower = text.toLowerCase(Locale.ROOT);
        // A few letters are longer in lower case; then places would be wrong.
        String all = lower.length() == text.length() ? lower : text;
        String needle = wanted.toLowerCase(Locale.ROOT);
        for (int at = all.indexOf(needle); at >= 0 && places.size() < max; at = all.indexOf(needle, at + 1)) {
            int found = Arrays.binarySearch(starts, at);
            int row = found >= 0 ? found : -found - 2;
            places.add(new Place(row, at - starts[row]));
        }
        return places;
    }
}
