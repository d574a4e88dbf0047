package dev.stationmaster.desktop.feature.logs;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.Browser;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.desktop.task.BackgroundTask;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// The logs of all processes, with the doctor beside them.
public final class LogsScreen extends ModelScreen<LogsModel> {
    private static final int TYPING_PAUSE_MILLIS = 250;
    private static final int ROWS_BEFORE_EVENT = 5;
    private static final double SIDE_SHARE = 0.32;
    private static final double SIDE_WIDTH_MIN = 260;
    private static final double SIDE_WIDTH_MAX = 400;

    private final Desk desk;
    private final LogFilterBar filters;
    private final TableView<LogRecord> table = LogTable.create();
    private final LogHistogram histogram = new LogHistogram();
    private final TextArea details = new TextArea();
    private final Label summary = Labels.text("", "key-value");
    private final Button follow;
    private List<LogRecord> shown = List.of();

    /// @param side shown to the right of the logs
    /// @param actions further buttons for the head of the page
    public LogsScreen(Desk desk, Lifetime life, Place.Logs place, LogsModel model, Region side, List<Node> actions) {
        super("logs", model);
        this.desk = desk;
        filters = new LogFilterBar(place);
        follow = Labels.button("act-follow", "", this::toggleFollowing, "link");
        follow.setTooltip(new Tooltip(t("follow.key")));

        PageHead head = new PageHead(t("nav.logs"), List.of(new PageHead.Crumb(t("nav.logs"), () -> {})));
        head.beside(filters.nodes());
        head.actions(Stream.concat(model.directory().map(this::folderButton).stream(), actions.stream())
                .toArray(Node[]::new));

        StatePane<LogsModel.Page> states = new StatePane<>(
                life,
                card(),
                model,
                Map.of(
                        ViewState.Reason.NONE_EXIST,
                        new StatePane.Offer(
                                Glyph.LOGS,
                                t("logs.none"),
                                t(model.directory().isPresent() ? "logs.none.local" : "logs.none.remote"),
                                t("state.retry"),
                                model::refresh),
                        ViewState.Reason.NONE_MATCH,
                        new StatePane.Offer(Glyph.SEARCH, t("logs.unmatched"), "", t("logs.clear"), filters::clear)));
        states.setMinSize(0, 0);
        states.setPrefWidth(0);
        HBox.setHgrow(states, Priority.ALWAYS);
        HBox body = new HBox(12, states, side);
        body.setMinHeight(0);
        side.setMinWidth(Region.USE_PREF_SIZE);
        side.prefWidthProperty()
                .bind(body.widthProperty()
                        .map(width -> Math.clamp(width.doubleValue() * SIDE_SHARE, SIDE_WIDTH_MIN, SIDE_WIDTH_MAX)));
        VBox.setVgrow(body, Priority.ALWAYS);
        root.getChildren().addAll(head, body);
        if (model.directory().isEmpty()) {
            HBox limits = Labels.row(10, Labels.paragraph(t("logs.remote"), "strip-text"));
            limits.getStyleClass().addAll("strip", "strip-accent");
            root.getChildren().add(1, limits);
        }
        connect(life);
    }

    private Card card() {
        details.setId("logs-details");
        details.setAccessibleText(t("logs.details"));
        details.setEditable(false);
        details.setWrapText(true);
        details.setPrefRowCount(6);
        details.setMinHeight(Region.USE_PREF_SIZE);
        details.managedProperty().bind(details.visibleProperty());
        summary.setId("logs-summary");
        HBox foot = Labels.row(10, summary, Labels.spring(), follow);
        foot.getStyleClass().add("table-foot");
        VBox.setVgrow(table, Priority.ALWAYS);
        return new Card(histogram, table, details, foot);
    }

    private void connect(Lifetime life) {
        PauseTransition typing = new PauseTransition(Duration.millis(TYPING_PAUSE_MILLIS));
        typing.setOnFinished(_ -> applyFilter());
        filters.onChange(life, this::applyFilter, typing::playFromStart);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        life.follow(model.followingProperty(), _ -> showSummary());
        life.follow(table.getSelectionModel().selectedItemProperty(), this::showDetails);
        table.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.SPACE) {
                toggleFollowing();
                event.consume();
            }
        });
        // New records must not move what is being read.
        table.addEventFilter(ScrollEvent.SCROLL, event -> {
            if (event.getDeltaY() > 0) {
                model.followingProperty().set(false);
            }
        });
        applyFilter();
    }

    @Override
    public boolean worksOffline() {
        return true;
    }

    @Override
    public void find() {
        filters.focus();
    }

    @Override
    public boolean escape() {
        boolean hadSelection = details.isVisible();
        table.getSelectionModel().clearSelection();
        return hadSelection;
    }

    private Node folderButton(Path directory) {
        return Labels.button(
                "logs-folder",
                t("logs.folder"),
                () -> desk.runner()
                        .run(BackgroundTask.quiet("open the log folder", _ -> Browser.openFolder(directory))
                                .onFailure(desk.notices()::failed)));
    }

    private void applyFilter() {
        shown = List.of();
        table.getItems().clear();
        model.followingProperty().set(true);
        model.filter(filters.filter(model.nowMillis()));
    }

    private void toggleFollowing() {
        boolean resumes = !model.followingProperty().get();
        model.followingProperty().set(resumes);
        if (resumes) {
            table.getSelectionModel().clearSelection();
            table.scrollTo(table.getItems().size() - 1);
            model.refresh();
        }
    }

    private void show(LogsModel.Page page) {
        filters.offer(page.processes());
        if (!page.records().equals(shown) && model.followingProperty().get()) {
            boolean isFirst = shown.isEmpty();
            shown = page.records();
            table.getItems().setAll(shown);
            histogram.show(shown);
            if (isFirst && filters.eventMillis() > 0) {
                long before = shown.stream()
                        .filter(record -> record.atMillis() < filters.eventMillis())
                        .count();
                int row = (int) Math.min(before, shown.size() - 1);
                table.getSelectionModel().select(row);
                table.scrollTo(Math.max(0, row - ROWS_BEFORE_EVENT));
            } else {
                table.scrollTo(shown.size() - 1);
            }
        }
        showSummary();
    }

    private void showSummary() {
        boolean isFollowing = model.followingProperty().get();
        String key = (isFollowing ? "logs.following" : "logs.paused")
                + (shown.size() == LogsModel.RECORDS_MAX ? ".newest" : "");
        summary.setText(t(key, Figures.count(shown.size())));
        follow.setText(t(isFollowing ? "follow.pause" : "follow.on"));
    }

    private void showDetails(@Nullable LogRecord record) {
        details.setVisible(record != null);
        if (record != null) {
            model.followingProperty().set(false);
            String text = record.text().lines().map(VisibleText::line).collect(Collectors.joining("\n"));
            details.setText(
                    Figures.dayMillis(record.atMillis()) + " " + record.level().name() + " " + text);
        }
    }
}
