package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.Payload.Kind;
import dev.stationmaster.desktop.control.Payload.Piece;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/// Bytes, sixteen a row, beside the signs that they would be. Rows are made when they are looked at.
record HexRows(byte[] bytes) implements CodeRows {
    private static final int WIDTH = 16;
    private static final int HEX_AT = 8;
    private static final int TEXT_AT = HEX_AT + WIDTH * 3 + 1;
    private static final HexFormat FORMAT = HexFormat.ofDelimiter(" ");

    @Override
    public int size() {
        return Math.max(1, Math.ceilDiv(bytes.length, WIDTH));
    }

    @Override
    public String row(int index) {
        int at = index * WIDTH;
        int end = Math.min(bytes.length, at + WIDTH);
        if (at >= end) {
            return "";
        }
        StringBuilder row = new StringBuilder(TEXT_AT + WIDTH).append("%06x  ".formatted(at));
        row.append(FORMAT.formatHex(bytes, at, end));
        row.repeat(' ', TEXT_AT - row.length());
        for (int i = at; i < end; i++) {
            row.append(bytes[i] >= 0x20 && bytes[i] < 0x7f ? (char) bytes[i] : '·');
        }
        return row.toString();
    }

    @Override
    public List<Piece> pieces(int index) {
        String row = row(index);
        return row.isEmpty()
                ? List.of()
                : List.of(
                        new Piece(Kind.MARK, row.substring(0, HEX_AT)),
                        new Piece(Kind.WORD, row.substring(HEX_AT, TEXT_AT)),
                        new Piece(Kind.TEXT, row.substring(TEXT_AT)));
    }

    @Override
    public boolean opens(int index) {
        return false;
    }

    @Override
    public int closing(int index) {
        return index;
    }

    @Override
    public String copy(Place from, Place to) {
        if (from.row() == to.row()) {
            return row(from.row()).substring(from.column(), to.column());
        }
        StringBuilder text = new StringBuilder(row(from.row()).substring(from.column()));
        for (int row = from.row() + 1; row < to.row(); row++) {
            text.append('\n').append(row(row));
        }
        return text.append('\n').append(row(to.row()), 0, to.column()).toString();
    }

    /// The text among the signs at the right.
    @Override
    public List<Place> find(String text, int max) {
        String signs = new String(bytes, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        String wanted = text.toLowerCase(Locale.ROOT);
        List<Place> places = new ArrayList<>();
        for (int at = signs.indexOf(wanted); at >= 0 && places.size() < max; at = signs.indexOf(wanted, at + 1)) {
            places.add(new Place(at / WIDTH, TEXT_AT + at % WIDTH));
        }
        return places;
    }
}
