package dev.stationmaster.desktop.feature.activity;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.WrappedColumn;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.ConsoleLink.JobAction;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.JobView.State;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Who did what, and the jobs of the cluster: they go on when the console is closed.
public final class ActivityScreen implements Screen {
    private final Desk desk;
    private final ActivityModel model;
    private final TableView<JobView> jobs = Tables.table("jobs-table");
    private final TableView<ActivityView.Entry> changes = Tables.table("activity-table");
    private final ObjectProperty<Deed> pausing = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> ending = new SimpleObjectProperty<>();
    private final Button pause;
    private final VBox root;

    /// @param verdict the banner with the problems of jobs
    public ActivityScreen(Desk desk, Lifetime life, ActivityModel model, Node verdict) {
        this.desk = desk;
        this.model = model;
        PageHead head = new PageHead(t("activity.title"), List.of(new PageHead.Crumb(t("nav.activity"), () -> {})));
        pause = desk.actions().button(life, Action.JOB_PAUSE, pausing);
        Card working = Card.titled(t("activity.jobs"), pause, desk.actions().button(life, Action.JOB_CANCEL, ending))
                .with(jobs);
        jobs.setPlaceholder(Labels.text(t("activity.jobs.none"), "faint"));
        jobs.setPrefHeight(230);
        changes.setPlaceholder(Labels.text(
                desk.session().rights().manages() ? t("activity.changes.none") : t("rights.activity"), "faint"));
        columns();
        desk.actions().menu(jobs, this::deeds);
        Card done = Card.titled(t("activity.changes")).with(changes);
        VBox.setVgrow(done, Priority.ALWAYS);
        StatePane<ActivityModel.Seen> states = new StatePane<>(life, new VBox(12, working, done), model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, verdict, states);
        root.setId("screen-activity");
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        life.follow(jobs.getSelectionModel().selectedItemProperty(), this::choose);
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    @Override
    public List<Deed> deeds() {
        return Stream.of(pausing.get(), ending.get()).filter(Objects::nonNull).toList();
    }

    private void columns() {
        TableColumn<JobView, JobView> user = Tables.text(t("activity.column.user"), 110, JobView::user, "muted");
        TableColumn<JobView, JobView> since =
                Tables.text(t("activity.column.since"), 170, job -> Figures.time(job.createdMillis()), "mono");
        jobs.getColumns()
                .setAll(List.of(
                        Tables.text(t("activity.column.job"), 280, ActivityScreen::what, "strong", Tables.NAME),
                        Tables.column(t("activity.column.state"), 110, ActivityScreen::state),
                        Tables.text(t("activity.column.done"), 120, ActivityScreen::progress, "figure"),
                        Tables.text(t("activity.column.failed"), 80, job -> Figures.count(job.failed()), "figure"),
                        user,
                        since));
        changes.getColumns()
                .setAll(List.of(
                        Tables.text(t("activity.column.time"), 170, entry -> Figures.time(entry.atMillis()), "mono"),
                        Tables.text(t("activity.column.user"), 130, ActivityView.Entry::user, "muted"),
                        Tables.text(t("activity.column.address"), 130, ActivityView.Entry::address, "mono")));
        WrappedColumn.addTo(
                changes, t("activity.column.what"), 540, entry -> GroupLabel.inText(entry.message()), _ -> null);
        // Wide enough for a time with its date.
        since.setMinWidth(170);
        changes.getColumns().getFirst().setMinWidth(170);
        Tables.makeRoom(jobs, List.of(since, user));
        WrappedColumn.addTo(
                jobs, t("activity.column.result"), 260, job -> JobStatus.of(job).result(), _ -> null);
    }

    private static String what(JobView job) {
        String station = job.station().isEmpty() ? t("activity.several") : StationName.of(job.station());
        return t("activity.job." + job.kind(), station);
    }

    private static String progress(JobView job) {
        return t("activity.progress", Figures.count(job.done() + job.skipped()), Figures.count(job.total()));
    }

    private static void state(TableCell<JobView, JobView> cell, JobView job) {
        JobStatus status = JobStatus.of(job);
        cell.setGraphic(Labels.pill(status.label(), status.tone()));
    }

    private void show(ActivityModel.Seen seen) {
        Tables.update(jobs, seen.jobs(), JobView::id);
        Tables.update(changes, seen.changes(), ActivityView.Entry::id);
        if (jobs.getSelectionModel().isEmpty() && !seen.jobs().isEmpty()) {
            jobs.getSelectionModel().select(0);
        }
    }

    private void choose(@Nullable JobView job) {
        boolean goesOn = job != null && (job.state() == State.RUNNING || job.state() == State.PAUSED);
        if (job == null || !goesOn) {
            pausing.set(null);
            ending.set(null);
            return;
        }
        boolean isPaused = job.state() == State.PAUSED;
        pausing.set(
                isPaused
                        ? deed(Action.JOB_RESUME, job, JobAction.RESUME)
                        : deed(Action.JOB_PAUSE, job, JobAction.PAUSE));
        pause.setText(pausing.get().action().text(".button"));
        ending.set(deed(Action.JOB_CANCEL, job, JobAction.CANCEL));
    }

    private Deed deed(Action action, JobView job, JobAction change) {
        Runnable run = () -> {
            ConsoleLink cluster = model.link();
            model.once(
                    action.id() + " " + job.id(),
                    progress -> {
                        cluster.changeJob(job.id(), change);
                        return job;
                    },
                    changed -> {},
                    desk.notices()::failed);
        };
        return Deed.of(action, List.of(String.valueOf(job.id())), run);
    }
}
