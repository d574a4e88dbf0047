package dev.stationmaster.desktop.help;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;

/// Shows one page of the manual at a time, with a way back, the table of contents and a search within the page.
public final class HelpView extends BorderPane {
    private static final int HISTORY_MAX = 50;
    private static final double PADDING = 24;
    private static final double FONT_SIZE = 13;

    /// @param scrolled from 0 to 1
    private record Visit(HelpLink link, double scrolled) {}

    private final Consumer<URI> browse;
    private final VBox body = new VBox();
    private final PlainScroll scroll = new PlainScroll(body);
    private final Label title = Labels.text("", "strong");
    private final Label matches = Labels.text("", "muted");
    private final TextField find = Labels.filterField("help-find", t("help.find"), 180);
    private final Button back = Labels.iconButton("help-back", Glyph.CHEVRON_LEFT, t("help.back"), this::back);
    private final Deque<Visit> history = new ArrayDeque<>();
    private @Nullable HelpLink shown;
    private @Nullable TextFlow match;

    /// @param browse opens a web address
    public HelpView(Consumer<URI> browse) {
        this.browse = browse;
        getStyleClass().add("help");
        title.setId("help-title");
        matches.setId("help-matches");
        scroll.setId("help-page");
        scroll.setAccessibleText(t("help.title"));
        scroll.setFocusTraversable(true);
        body.setPadding(new Insets(PADDING / 2, PADDING, PADDING, PADDING));
        body.setMinWidth(0);
        Button contents = Labels.button("help-contents", t("help.contents"), () -> open(HelpLink.CONTENTS));
        HBox bar = Labels.row(10, back, contents, title, Labels.spring(), matches, find);
        bar.getStyleClass().add("title-bar");
        setTop(bar);
        setCenter(scroll);
        find.textProperty().subscribe((_, _) -> findFrom(null));
        find.setOnAction(_ -> findFrom(match));
        addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
    }

    /// @param scale 1 for the normal size
    public void setTextScale(double scale) {
        body.setStyle("-fx-font-size: " + FONT_SIZE * scale + "px");
    }

    /// Shows a page, with the link's heading at the top. The view must be in a scene.
    public void open(HelpLink link) {
        if (shown != null && !shown.equals(link)) {
            history.push(new Visit(shown, scroll.getVvalue()));
            if (history.size() > HISTORY_MAX) {
                history.removeLast();
            }
        }
        show(link);
        scroll.setVvalue(0);
        flows(body)
                .filter(flow -> link.anchor().equals(flow.getUserData()))
                .findFirst()
                .ifPresent(this::scrollTo);
    }

    private void back() {
        if (!history.isEmpty()) {
            Visit previous = history.pop();
            show(previous.link());
            scroll.setVvalue(previous.scrolled());
        }
    }

    private void show(HelpLink link) {
        find.clear();
        if (shown == null || !shown.path().equals(link.path())) {
            Optional<HelpPage> page = HelpPage.read(link);
            title.setText(page.map(HelpPage::title).orElse(""));
            body.getChildren()
                    .setAll(page.map(this::render).orElseGet(() -> Labels.paragraph(t("help.missing", link.path()))));
        }
        shown = link;
        back.setDisable(history.isEmpty());
        scroll.requestFocus();
        applyCss();
        layout();
    }

    private Node render(HelpPage page) {
        return new MarkdownRenderer(page, body.widthProperty().subtract(2 * PADDING + 1), this::open, browse).render();
    }

    /// Marks the next paragraph that contains the search text, and starts over after the last.
    private void findFrom(@Nullable TextFlow previous) {
        if (match != null) {
            match.getStyleClass().remove("help-match");
            match = null;
        }
        String wanted = find.getText().toLowerCase(Locale.ROOT);
        if (wanted.isBlank()) {
            matches.setText("");
            return;
        }
        List<TextFlow> found = flows(body)
                .filter(flow -> MarkdownRenderer.plainText(flow)
                        .toLowerCase(Locale.ROOT)
                        .contains(wanted))
                .toList();
        if (found.isEmpty()) {
            matches.setText(t("palette.none"));
            return;
        }
        int index = previous == null ? 0 : (found.indexOf(previous) + 1) % found.size();
        matches.setText(t("help.match", index + 1, found.size()));
        match = found.get(index);
        match.getStyleClass().add("help-match");
        scrollTo(match);
    }

    private void scrollTo(Node node) {
        double top = body.sceneToLocal(node.localToScene(0, 0)).getY();
        double hidden = body.getHeight() - scroll.getViewportBounds().getHeight();
        scroll.setVvalue(hidden > 0 ? Math.min(1, top / hidden) : 0);
    }

    private void onKey(KeyEvent event) {
        if (event.isShortcutDown() && event.getCode() == KeyCode.F) {
            find.requestFocus();
            event.consume();
        } else if (event.isAltDown() && event.getCode() == KeyCode.LEFT) {
            back();
            event.consume();
        }
    }

    private static Stream<TextFlow> flows(Node node) {
        return switch (node) {
            case TextFlow flow -> Stream.of(flow);
            case Parent parent -> parent.getChildrenUnmodifiable().stream().flatMap(HelpView::flows);
            default -> Stream.empty();
        };
    }
}
