package dev.stationmaster.desktop.help;

import static dev.stationmaster.desktop.help.HelpPage.children;
import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.image.ImageView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.ListBlock;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;

/// Turns a page into JavaFX nodes. All text is in `TextFlow`s, and that of a heading has its anchor as user data.
final class MarkdownRenderer {
    /// A column's share of a table follows its longest cell, within these lengths.
    private static final int COLUMN_CHARACTERS_MIN = 8;

    private static final int COLUMN_CHARACTERS_MAX = 60;

    private final HelpPage page;
    private final ObservableValue<? extends Number> width;
    private final Consumer<HelpLink> open;
    private final Consumer<URI> browse;

    /// @param width of the text, which no image exceeds
    /// @param browse opens a web address
    MarkdownRenderer(
            HelpPage page, ObservableValue<? extends Number> width, Consumer<HelpLink> open, Consumer<URI> browse) {
        this.page = page;
        this.width = width;
        this.open = open;
        this.browse = browse;
    }

    VBox render() {
        return blocks(page.document());
    }

    private VBox blocks(org.commonmark.node.Node parent) {
        return new VBox(
                10,
                children(parent)
                        .filter(child -> !(child instanceof HtmlBlock))
                        .map(this::block)
                        .toArray(Node[]::new));
    }

    private Node block(org.commonmark.node.Node block) {
        return switch (block) {
            case Heading heading -> {
                TextFlow flow = flow(heading, "help-strong");
                flow.getStyleClass().add("help-h" + Math.min(3, heading.getLevel()));
                flow.setUserData(HelpPage.anchor(heading));
                yield flow;
            }
            case Paragraph paragraph -> flow(paragraph, "help-text");
            case FencedCodeBlock code -> code(code.getLiteral());
            case IndentedCodeBlock code -> code(code.getLiteral());
            case ListBlock list -> list(list);
            case TableBlock table -> table(table);
            default -> blocks(block);
        };
    }

    private static Node code(String literal) {
        String code = literal.stripTrailing();
        TextFlow flow = new TextFlow(text(code, "help-code"));
        HBox.setHgrow(flow, Priority.ALWAYS);
        Button copy = Labels.iconButton(
                "help-copy",
                Glyph.COPY,
                t("state.copy"),
                () -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, code)));
        HBox box = new HBox(8, flow, copy);
        box.getStyleClass().add("code-block");
        return box;
    }

    private Node list(ListBlock list) {
        VBox items = new VBox(4);
        for (var item : children(list).toList()) {
            String mark = list instanceof OrderedList ordered
                    ? (ordered.getMarkerStartNumber() + items.getChildren().size()) + "."
                    : "•";
            TextFlow marker = new TextFlow(text(mark, "help-text"));
            marker.getStyleClass().add("help-marker");
            VBox content = blocks(item);
            HBox.setHgrow(content, Priority.ALWAYS);
            items.getChildren().add(new HBox(marker, content));
        }
        return items;
    }

    private Node table(TableBlock table) {
        List<List<TableCell>> rows = children(table)
                .flatMap(HelpPage::children)
                .map(row -> children(row).map(TableCell.class::cast).toList())
                .toList();
        GridPane grid = new GridPane();
        int[] lengths = new int[rows.getFirst().size()];
        for (int row = 0; row < rows.size(); row++) {
            for (int column = 0; column < lengths.length; column++) {
                TableCell cell = rows.get(row).get(column);
                TextFlow flow = flow(cell, cell.isHeader() ? "help-strong" : "help-text");
                flow.getStyleClass().add("help-cell");
                grid.add(flow, column, row);
                int length = Math.clamp(plainText(flow).length() + 4, COLUMN_CHARACTERS_MIN, COLUMN_CHARACTERS_MAX);
                lengths[column] = Math.max(lengths[column], length);
            }
        }
        double total = Arrays.stream(lengths).sum();
        for (int length : lengths) {
            ColumnConstraints share = new ColumnConstraints();
            share.setPercentWidth(100 * length / total);
            grid.getColumnConstraints().add(share);
        }
        return grid;
    }

    static String plainText(TextFlow flow) {
        StringBuilder plain = new StringBuilder();
        for (Node part : flow.getChildren()) {
            if (part instanceof Text text) {
                plain.append(text.getText());
            } else if (part instanceof Hyperlink link) {
                plain.append(link.getText());
            }
        }
        return plain.toString();
    }

    private TextFlow flow(org.commonmark.node.Node parent, String style) {
        return new TextFlow(inlines(parent, style).toArray(Node[]::new));
    }

    private Stream<Node> inlines(org.commonmark.node.Node parent, String style) {
        return children(parent).flatMap(child -> switch (child) {
            case org.commonmark.node.Text plain -> Stream.of(text(plain.getLiteral(), style));
            case Code code -> Stream.of(text(code.getLiteral(), "help-code"));
            case SoftLineBreak _ -> Stream.of(text(" ", style));
            case HardLineBreak _ -> Stream.of(text("\n", style));
            case HtmlInline html ->
                Stream.of(text(html.getLiteral().startsWith("<br") ? "\n" : html.getLiteral(), style));
            // The bundled fonts have no italics.
            case Emphasis _, StrongEmphasis _ -> inlines(child, "help-strong");
            case Link link -> link(link, style);
            case Image image -> image(image, style);
            default -> inlines(child, style);
        });
    }

    /// A link to a source file, which a package lacks, becomes text with the file's path.
    private Stream<Node> link(Link link, String style) {
        String destination = link.getDestination();
        if (destination.matches("https?://.*")) {
            return Stream.of(hyperlink(link, () -> browse.accept(URI.create(destination))));
        }
        HelpLink target = page.link().resolve(destination);
        if (HelpPage.resource(target).isPresent()) {
            return Stream.of(hyperlink(link, () -> open.accept(target)));
        }
        return Stream.concat(inlines(link, style), Stream.of(text(" " + t("help.source", target.path()), style)));
    }

    private Node hyperlink(Link link, Runnable action) {
        Hyperlink hyperlink = new Hyperlink(plainText(flow(link, "help-text")));
        hyperlink.setMnemonicParsing(false);
        hyperlink.setOnAction(_ -> action.run());
        return hyperlink;
    }

    private Stream<Node> image(Image image, String style) {
        return HelpPage.resource(page.link().resolve(image.getDestination()))
                .map(url -> {
                    ImageView view = new ImageView(url.toExternalForm());
                    view.setPreserveRatio(true);
                    view.fitWidthProperty().bind(width);
                    view.setAccessibleText(plainText(flow(image, style)));
                    return Stream.<Node>of(view);
                })
                .orElseGet(() -> inlines(image, style));
    }

    private static Text text(String content, String style) {
        Text text = new Text(content);
        text.getStyleClass().add(style);
        return text;
    }
}
