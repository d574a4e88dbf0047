package dev.stationmaster.desktop.help;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.help.ManualIndex.Passage;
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
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.cell.TextFieldListCell;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;

/// Shows one page of the manual at a time, with a way back, the table of contents and a search of all pages.
public final class HelpView extends BorderPane {
    private static final int HISTORY_MAX = 50;
    private static final double PADDING = 24;
    private static final double FONT_SIZE = 13;
    private static final double RESULT_HEIGHT = 28;
    private static final int RESULT_ROWS = 6;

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
    private final ListView<Passage> results = new ListView<>();
    private ManualIndex manual = ManualIndex.EMPTY;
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
        configureResults();
        setTop(new VBox(bar, results));
        setCenter(scroll);
        find.textProperty().subscribe((_, _) -> {
            listResults();
            findFrom(null);
        });
        find.setOnAction(_ -> {
            if (match == null) {
                openResult();
            } else {
                findFrom(match);
            }
        });
        addEventFilter(KeyEvent.KEY_PRESSED, this::onKey);
    }

    /// Until this is called, only the open page is searched.
    public void setIndex(ManualIndex index) {
        manual = index;
        listResults();
    }

    private void configureResults() {
        results.setId("help-results");
        results.setAccessibleText(t("help.results"));
        results.getStyleClass().addAll("palette-list", "help-results");
        results.setFixedCellSize(RESULT_HEIGHT);
        results.setCellFactory(TextFieldListCell.forListView(Labels.choices(Passage::title)));
        results.setVisible(false);
        results.managedProperty().bind(results.visibleProperty());
        results.setOnMouseClicked(_ -> openResult());
    }

    private void listResults() {
        List<Passage> found = manual.search(find.getText());
        results.getItems().setAll(found);
        results.getSelectionModel().selectFirst();
        results.scrollTo(0);
        results.setPrefHeight(Math.min(found.size(), RESULT_ROWS) * RESULT_HEIGHT + PADDING / 2);
        results.setVisible(!found.isEmpty());
        layout();
    }

    /// Opens the selected section at its first match. The results stay, so that another can be tried.
    private void openResult() {
        Passage selected = results.getSelectionModel().getSelectedItem();
        if (selected == null) {
            return;
        }
        visit(selected.link());
        List<TextFlow> found = matchingFlows();
        Optional<TextFlow> first = flows(body)
                .dropWhile(flow -> !selected.link().anchor().equals(flow.getUserData()))
                .takeWhile(flow ->
                        flow.getUserData() == null || selected.link().anchor().equals(flow.getUserData()))
                .filter(found::contains)
                .findFirst();
        mark(found, first.map(found::indexOf).orElse(-1));
    }

    /// @param scale 1 for the normal size
    public void setTextScale(double scale) {
        body.setStyle("-fx-font-size: " + FONT_SIZE * scale + "px");
    }

    /// Shows a page, with the link's heading at the top. The view must be in a scene.
    public void open(HelpLink link) {
        find.clear();
        visit(link);
        scroll.requestFocus();
    }

    private void visit(HelpLink link) {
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
            find.clear();
            show(previous.link());
            scroll.requestFocus();
            scroll.setVvalue(previous.scrolled());
        }
    }

    private void show(HelpLink link) {
        if (shown == null || !shown.path().equals(link.path())) {
            Optional<HelpPage> page = HelpPage.read(link);
            title.setText(page.map(HelpPage::title).orElse(""));
            body.getChildren()
                    .setAll(page.map(this::render).orElseGet(() -> Labels.paragraph(t("help.missing", link.path()))));
        }
        shown = link;
        back.setDisable(history.isEmpty());
        applyCss();
        layout();
    }

    private Node render(HelpPage page) {
        return new MarkdownRenderer(page, body.widthProperty().subtract(2 * PADDING + 1), this::open, browse).render();
    }

    /// Marks the next paragraph that contains the search text, and starts over after the last.
    private void findFrom(@Nullable TextFlow previous) {
        List<TextFlow> found = matchingFlows();
        mark(found, found.isEmpty() ? -1 : previous == null ? 0 : (found.indexOf(previous) + 1) % found.size());
    }

    private List<TextFlow> matchingFlows() {
        if (find.getText().isBlank()) {
            return List.of();
        }
        List<String> words = ManualIndex.words(find.getText());
        return flows(body)
                .filter(flow ->
                        words.stream().allMatch(MarkdownRenderer.plainText(flow).toLowerCase(Locale.ROOT)::contains))
                .toList();
    }

    /// @param index -1 for none
    private void mark(List<TextFlow> found, int index) {
        if (match != null) {
            match.getStyleClass().remove("help-match");
            match = null;
        }
        if (index < 0) {
            matches.setText(find.getText().isBlank() || results.isVisible() ? "" : t("palette.none"));
            return;
        }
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
        } else if (event.getCode() == KeyCode.DOWN && find.equals(event.getTarget()) && results.isVisible()) {
            results.requestFocus();
            event.consume();
        } else if (event.getCode() == KeyCode.ENTER && results.equals(event.getTarget())) {
            openResult();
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
