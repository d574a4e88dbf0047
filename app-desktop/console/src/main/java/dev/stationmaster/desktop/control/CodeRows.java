package dev.stationmaster.desktop.control;

import java.util.List;

/// Text in rows that [CodeText] can show: none is long, whatever the text is. Immutable; knows no toolkit.
public interface CodeRows {
    /// A place between two signs.
    record Place(int row, int column) {}

    int size();

    /// As it is shown: signs that cannot be seen, or that turn others round, are seen as marks.
    String row(int index);

    /// The row in its colours.
    List<Payload.Piece> pieces(int index);

    /// Whether a block begins here that ends in a later row.
    boolean opens(int index);

    /// The row where the block ends that this one opens; the row itself where it opens none. Takes time in a large one.
    int closing(int index);

    /// What stands between two places, as it was before anything was cut or marked.
    String copy(Place from, Place to);

    /// Where a text stands, from the start on; case does not count.
    ///
    /// @param max places at most
    List<Place> find(String text, int max);
}
