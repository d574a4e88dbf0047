package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.i18n.Figures;
import java.util.List;
import java.util.function.Function;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.util.StringConverter;

/// The small pieces every screen is set from, so that they look alike everywhere.
public final class Labels {
    /// Text is not truncated to less than this.
    static final double READABLE_WIDTH = 56;

    /// Buttons up to this width are not truncated.
    private static final double BUTTON_WIDTH_MIN = 130;

    private Labels() {}

    public static Label text(String text, String... styles) {
        return label(VisibleText.line(text), styles);
    }

    /// A field that filters a list; its prompt is also its accessible name.
    public static TextField filterField(String id, String prompt, double width) {
        TextField field = new TextField();
        field.setId(id);
        field.setPromptText(prompt);
        field.setAccessibleText(prompt);
        field.setPrefWidth(width);
        return field;
    }

    /// A label that breaks into lines.
    public static Label paragraph(String text, String... styles) {
        Label label = label(VisibleText.lines(text), styles);
        label.setWrapText(true);
        label.setMinHeight(Region.USE_PREF_SIZE);
        return label;
    }

    /// A small rounded ground with a mark and a word; `tone` is ok, warn, bad, accent or plain.
    public static Label pill(Glyph glyph, String text, String tone) {
        Label label = pill(text, tone);
        label.setGraphic(new Icon(glyph, 9));
        return label;
    }

    public static Label pill(String text, String tone) {
        Label label = text(text, "pill", "pill-" + tone);
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }

    /// Setting the same style classes again would restyle and repaint the pill.
    public static void setPillTone(Label pill, String tone) {
        List<String> styles = List.of("label", "pill", "pill-" + tone);
        if (!styles.equals(pill.getStyleClass())) {
            pill.getStyleClass().setAll(styles);
        }
    }

    public static Button button(String id, String text, Runnable action, String... styles) {
        Button button = new Button(VisibleText.line(text)) {
            @Override
            protected double computeMinWidth(double height) {
                return Math.min(computePrefWidth(height), BUTTON_WIDTH_MIN);
            }
        };
        // An underscore in a name is not a mnemonic.
        button.setMnemonicParsing(false);
        button.setId(id);
        button.getStyleClass().addAll(styles);
        button.setOnAction(event -> action.run());
        return button;
    }

    /// A button of a glyph alone; the text is for those who do not see it.
    public static Button iconButton(String id, Glyph glyph, String text, Runnable action) {
        Button button = new Button();
        button.setId(id);
        button.setGraphic(new Icon(glyph, 14));
        button.setAccessibleText(text);
        button.getStyleClass().addAll("icon-button");
        button.setOnAction(event -> action.run());
        return button;
    }

    public static HBox row(double spacing, Node... children) {
        HBox row = new HBox(spacing, children);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /// Takes the room that is left, so that what follows stands at the right.
    public static Region spring() {
        Region spring = new Region();
        HBox.setHgrow(spring, Priority.ALWAYS);
        return spring;
    }

    /// What the choices of a box are called.
    public static <T> StringConverter<T> choices(Function<T, String> names) {
        return new StringConverter<>() {
            @Override
            public String toString(T choice) {
                return choice == null ? "" : names.apply(choice);
            }

            @Override
            public T fromString(String text) {
                throw new UnsupportedOperationException("the choice is not editable");
            }
        };
    }

    private static Label label(String text, String... styles) {
        Label label = new ReadableLabel(text);
        label.getStyleClass().addAll(styles);
        return label;
    }

    /// Shrinks to a readable width at most, and not at all while it shows a figure.
    private static final class ReadableLabel extends Label {
        ReadableLabel(String text) {
            super(text);
        }

        @Override
        protected double computeMinWidth(double height) {
            if (isWrapText() || getText() == null) {
                return super.computeMinWidth(height);
            }
            double whole = computePrefWidth(height);
            double readable = snappedLeftInset() + READABLE_WIDTH + snappedRightInset();
            return Figures.isFigure(getText()) ? whole : Math.min(whole, readable);
        }
    }
}
