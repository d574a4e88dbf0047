package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.CodeRows.Place;
import dev.stationmaster.desktop.control.Payload.Kind;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;
import javafx.util.Duration;
import jfx.incubator.scene.control.input.KeyBinding;
import jfx.incubator.scene.control.richtext.CodeArea;
import jfx.incubator.scene.control.richtext.RichTextArea;
import jfx.incubator.scene.control.richtext.SelectionSegment;
import jfx.incubator.scene.control.richtext.SideDecorator;
import jfx.incubator.scene.control.richtext.SyntaxDecorator;
import jfx.incubator.scene.control.richtext.TextPos;
import jfx.incubator.scene.control.richtext.model.BasicTextModel;
import jfx.incubator.scene.control.richtext.model.CodeTextModel;
import jfx.incubator.scene.control.richtext.model.RichParagraph;
import jfx.incubator.scene.control.richtext.model.StyleAttributeMap;

/// The content of a [CodeText], and the only class that uses the text control of JavaFX's incubator.
final class CodeAreaPane extends StackPane {
    private static final String FOLDED = " … ";

    private final CodeArea area = new CodeArea();
    private final CodeTextModel model = new CodeTextModel(new Seen());
    /// A text of each kind that nobody sees, for its colour: the area would ask the style sheets for every piece anew.
    private final Map<Kind, Text> colours = new EnumMap<>(Kind.class);
    private CodeRows rows = new TextRows("", false);
    /// The rows that are seen, by their place on the screen; fewer than there are where blocks are folded.
    private int[] seen = {0};
    private List<Place> hits = List.of();
    private int hitLength;

    CodeAreaPane(String id, String accessibleText) {
        area.setId(id);
        area.setAccessibleText(accessibleText);
        area.setEditable(false);
        // The skin never stops the animation of a blinking caret, even when it is disposed, and a running animation
        // keeps the whole screen in memory. One of zero length does not start.
        area.setCaretBlinkPeriod(Duration.ZERO);
        area.setContentPadding(new Insets(10, 12, 10, 4));
        area.getInputMap().registerFunction(RichTextArea.Tag.COPY, this::copy);
        // The keys go from control to control here as everywhere.
        area.getInputMap().disableKeyBinding(KeyBinding.of(KeyCode.TAB));
        area.getInputMap().disableKeyBinding(KeyBinding.shift(KeyCode.TAB));
        area.addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode().isNavigationKey() && area.getCaretPosition() == null) {
                area.select(TextPos.ZERO);
            }
        });
        getChildren().add(area);
        for (Kind kind : Kind.values()) {
            Text colour = new Text();
            colour.getStyleClass().addAll("code", "code-" + kind.name().toLowerCase(Locale.ROOT));
            colour.setVisible(false);
            colour.setManaged(false);
            colour.fillProperty().subscribe(fill -> restyle());
            colours.put(kind, colour);
            getChildren().add(colour);
        }
        model.setDecorator(new Colours());
        area.setModel(model);
        area.setLeftDecorator(new Folds());
    }

    /// Shows another text, from its beginning.
    void show(CodeRows next) {
        hits = List.of();
        // A place to go to would be laid out at once, and once more for the screen.
        area.clearSelection();
        change(0, next, all(next));
    }

    private static int[] all(CodeRows rows) {
        return IntStream.range(0, rows.size()).toArray();
    }

    /// The rows that are seen now.
    List<String> shown() {
        return IntStream.range(0, seen.length).mapToObj(this::row).toList();
    }

    /// Tells the area which rows are others from one on. Another model would cost it three times as much.
    private void change(int from, CodeRows next, int[] nextSeen) {
        TextPos end = model.getDocumentEnd();
        rows = next;
        seen = nextSeen;
        model.fireChangeEvent(TextPos.ofLeading(from, 0), end, 0, nextSeen.length - 1 - from, 0);
        // The area keeps what stands beside the rows for as long as it comes from the same.
        area.setLeftDecorator(new Folds());
    }

    /// Marks where a text was found.
    void mark(List<Place> places, int length) {
        hits = places;
        hitLength = length;
        if (places.isEmpty()) {
            area.clearSelection();
        }
        restyle();
    }

    private void restyle() {
        model.fireStyleChangeEvent(TextPos.ZERO, model.getDocumentEnd());
    }

    /// Goes to one of the marked places; opens the block that hides it.
    void select(int hit) {
        Place place = hits.get(hit);
        if (Arrays.binarySearch(seen, place.row()) < 0) {
            change(0, rows, all(rows));
        }
        int row = Arrays.binarySearch(seen, place.row());
        int end = Math.min(place.column() + hitLength, rows.row(place.row()).length());
        area.select(TextPos.ofLeading(row, place.column()), TextPos.ofLeading(row, end));
    }

    /// Folds the block that a row opens, or opens it again.
    void fold(int index) {
        int first = seen[index];
        int last = rows.closing(first);
        int[] next = isFolded(index)
                ? IntStream.concat(
                                IntStream.concat(
                                        Arrays.stream(seen, 0, index + 1), IntStream.rangeClosed(first + 1, last)),
                                Arrays.stream(seen, index + 1, seen.length))
                        .toArray()
                : Arrays.stream(seen).filter(row -> row <= first || row > last).toArray();
        change(index, rows, next);
        area.select(TextPos.ofLeading(index, 0));
    }

    private boolean isFolded(int index) {
        int next = index + 1 < seen.length ? seen[index + 1] : rows.size();
        return next > seen[index] + 1;
    }

    private String row(int index) {
        String row = rows.row(seen[index]);
        return isFolded(index)
                ? row + FOLDED + rows.row(rows.closing(seen[index])).strip()
                : row;
    }

    private void copy() {
        SelectionSegment selected = area.getSelection();
        if (selected != null && !selected.isCollapsed()) {
            ClipboardContent clip = new ClipboardContent();
            clip.putString(rows.copy(place(selected.getMin()), place(selected.getMax())));
            Clipboard.getSystemClipboard().setContent(clip);
        }
    }

    /// What is behind a folded row belongs to its whole block.
    private Place place(TextPos at) {
        int row = seen[at.index()];
        int length = rows.row(row).length();
        if (at.offset() <= length) {
            return new Place(row, at.offset());
        }
        int last = rows.closing(row);
        return new Place(last, rows.row(last).length());
    }

    private final class Seen implements BasicTextModel.Content {
        @Override
        public int size() {
            return seen.length;
        }

        @Override
        public String getText(int index) {
            return row(index);
        }

        @Override
        public int insertTextSegment(int index, int offset, String text, StyleAttributeMap attributes) {
            throw new UnsupportedOperationException("the text is read-only");
        }

        @Override
        public void insertLineBreak(int index, int offset) {
            throw new UnsupportedOperationException("the text is read-only");
        }

        @Override
        public void removeRange(TextPos start, TextPos end) {
            throw new UnsupportedOperationException("the text is read-only");
        }

        @Override
        public boolean isWritable() {
            return false;
        }
    }

    private final class Colours implements SyntaxDecorator {
        @Override
        public RichParagraph createRichParagraph(CodeTextModel model, int index) {
            RichParagraph.Builder row = RichParagraph.builder();
            for (Payload.Piece piece : rows.pieces(seen[index])) {
                row.addSegment(piece.text(), colour(piece.kind()));
            }
            if (isFolded(index)) {
                row.addSegment(row(index).substring(rows.row(seen[index]).length()), colour(Kind.MARK));
            }
            hitsIn(seen[index], (start, length) -> row.addHighlight(start, length, "hit"));
            return row.build();
        }

        private StyleAttributeMap colour(Kind kind) {
            Text text = colours.get(kind);
            return text != null && text.getFill() instanceof Color colour
                    ? StyleAttributeMap.builder().setTextColor(colour).build()
                    : StyleAttributeMap.EMPTY;
        }

        private void hitsIn(int row, BiConsumer<Integer, Integer> told) {
            int length = rows.row(row).length();
            for (Place hit : hits) {
                if (hit.row() == row) {
                    told.accept(hit.column(), Math.min(hitLength, length - hit.column()));
                }
            }
        }

        @Override
        public void handleChange(CodeTextModel model, TextPos start, TextPos end, int top, int lines, int bottom) {
            // Nothing of the colours is kept.
        }
    }

    /// Beside rows that open a block, the mark that folds it.
    private final class Folds implements SideDecorator {
        private static final double WIDTH = 18;

        @Override
        public double getPrefWidth(double viewWidth) {
            return WIDTH;
        }

        @Override
        public Node getMeasurementNode(int index) {
            return new Label("");
        }

        @Override
        public Node getNode(int index) {
            if (index >= seen.length || !rows.opens(seen[index])) {
                return new Label("");
            }
            Icon icon = new Icon(isFolded(index) ? Glyph.CHEVRON_RIGHT : Glyph.CHEVRON_DOWN, 12);
            StackPane mark = new StackPane(icon);
            mark.getStyleClass().add("fold");
            mark.setOnMousePressed(event -> {
                fold(index);
                event.consume();
            });
            return mark;
        }
    }
}
