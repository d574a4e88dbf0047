package dev.stationmaster.desktop.feature.follow;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.SearchLine;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.map.PathMap;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.MessagesView;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Where one ID went: the conclusion, its path on the map, and the timeline of its messages.
public final class FollowScreen implements Screen {
    private static final int GAP_STATIONS_MAX = 3;
    private static final int TOOLTIP_STATIONS_MAX = 50;
    private static final double CONCLUSION_HEIGHT_MAX = 66;
    private static final double MAP_HEIGHT = 160;

    /// The dispositions that prove a delivery.
    private static final Set<String> RECEIVED = Set.of(
            "acknowledged",
            "inflight",
            "dead",
            "dead-lettered",
            "resent",
            "republished",
            "dropped",
            "dead-letter-expired",
            "forwarded",
            "discarded");

    private final FollowSearch search;
    private final FollowTimeline timeline;
    private final PathMap map;
    private final Card path;
    private final TextField field = Labels.filterField("follow-text", t("followid.prompt"), 300);
    private final Label conclusion = Labels.paragraph("", "follow-conclusion");
    private final Label progress = Labels.paragraph("", "key-value");
    private final Label problem = Labels.paragraph("", "tone-text-bad");
    private final Label gaps = Labels.paragraph("", "key-value");
    private final Tooltip allGaps = new Tooltip();
    private final SearchLine line = new SearchLine();
    private final Button stop;
    private final Button resume;
    private final VBox root;

    public FollowScreen(Desk desk, Lifetime life, String text, Clock clock) {
        search = new FollowSearch(text, desk.session()::link, desk.runner());
        timeline = new FollowTimeline(desk);
        stop = Labels.button("follow-stop", t("search.stop"), search::stop);
        resume = Labels.button("follow-resume", t("search.continue"), search::resume);
        map = new PathMap(desk, life, clock);
        path = new Card().with(map.node());
        path.setMinHeight(MAP_HEIGHT);
        path.setPrefHeight(MAP_HEIGHT);
        path.managedProperty().bind(path.visibleProperty());
        VBox.setVgrow(path, Priority.ALWAYS);
        Card rows = new Card().with(timeline.node());
        rows.setMinHeight(130);
        rows.setPrefHeight(200);
        VBox.setVgrow(rows, Priority.ALWAYS);
        root = new VBox(12, head(desk, text), path, rows);
        root.setId("screen-follow");
        if (!text.isBlank()) {
            root.getChildren().add(1, summary());
        }
        life.follow(search.stateProperty(), this::show);
        life.onEnd(search::stop);
        // A change of the masked fields replaces the link too.
        life.follow(desk.session().linkProperty(), link -> {
            if (link.isPresent()) {
                search.restart();
            } else {
                search.stop();
            }
        });
    }

    private PageHead head(Desk desk, String text) {
        Runnable submit = () -> {
            String typed = field.getText().strip();
            if (typed.equals(text)) {
                search.restart();
            } else {
                desk.navigator().go(new Place.Follow(typed));
            }
        };
        field.setText(text);
        field.setOnAction(_ -> submit.run());
        PageHead head = new PageHead(
                t("followid.title"),
                List.of(
                        new PageHead.Crumb(
                                t("nav.overview"), () -> desk.navigator().go(Place.Overview.ALL)),
                        new PageHead.Crumb(t("followid.title"), () -> {})));
        head.actions(field, Labels.button("follow-search", t("search.act"), submit, "main"));
        return head;
    }

    private Card summary() {
        conclusion.setId("follow-conclusion");
        conclusion.setMaxHeight(CONCLUSION_HEIGHT_MAX);
        progress.setId("follow-progress");
        problem.setId("follow-problem");
        gaps.setId("follow-gaps");
        gaps.setTooltip(allGaps);
        allGaps.setWrapText(true);
        allGaps.setMaxWidth(600);
        line.setMinWidth(140);
        line.setPrefSize(140, 16);
        List.of(stop, resume).forEach(button -> button.setMinWidth(Region.USE_PREF_SIZE));
        List.of(progress, problem, gaps)
                .forEach(label ->
                        label.visibleProperty().bind(label.textProperty().isNotEmpty()));
        List.of(progress, problem, gaps, line, stop, resume)
                .forEach(node -> node.managedProperty().bind(node.visibleProperty()));
        VBox texts = new VBox(3, conclusion, problem, progress, gaps);
        HBox.setHgrow(texts, Priority.ALWAYS);
        HBox row = Labels.row(16, texts, line, stop, resume);
        row.getStyleClass().add("search-strip");
        Card card = new Card(row);
        card.setMinHeight(Region.USE_PREF_SIZE);
        return card;
    }

    private void show(FollowSearch.State state) {
        FollowView result = state.result();
        conclusion.setText(VisibleText.line(FollowText.conclusion(result)));
        progress.setText(FollowText.progress(result));
        problem.setText(
                state.problem() == null
                        ? ""
                        : t("search.failed", state.problem().message()));
        gaps.setText(gapLines(result, GAP_STATIONS_MAX));
        allGaps.setText(gapLines(result, TOOLTIP_STATIONS_MAX));
        stop.setVisible(state.isRunning());
        resume.setVisible(!state.isRunning() && result.next() != null);
        Long total = result.scope() == null ? null : result.scope().messages();
        line.setVisible(result.next() != null && total != null);
        line.show(total == null ? 0 : (double) result.searched() / Math.max(1, total), false, List.of());
        timeline.show(result.hits().reversed());
        path.setVisible(!result.hits().isEmpty());
        map.show(result.hits().reversed().stream()
                .map(FollowScreen::stopOf)
                .distinct()
                .toList());
    }

    private static PathMap.Stop stopOf(FollowView.Hit hit) {
        String producer = hit.message().producer();
        return new PathMap.Stop(
                hit.station(),
                hit.message().delivery().stream()
                        .filter(delivery -> RECEIVED.contains(delivery.dispositionOrState()))
                        .map(MessagesView.Delivery::group)
                        .toList(),
                producer.isEmpty() ? List.of() : List.of(producer));
    }

    private static String gapLines(FollowView result, int stationsMax) {
        return FollowText.gaps(result, stationsMax).stream()
                .map(VisibleText::line)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public void find() {
        field.requestFocus();
    }

    @Override
    public boolean escape() {
        return search.stop();
    }
}
