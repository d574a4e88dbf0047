package dev.stationmaster.desktop.replay;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.export.ImportFile;
import dev.stationmaster.desktop.export.StationImport;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.ReplaysLink;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ReplayRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Uploads a replay's file, starts its job, and tells the user how that ends. The job does not depend on it.
record ReplayRun(Desk desk, ReplaysLink link) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final Duration GATEWAY_TIMEOUT = Duration.ofMinutes(2);

    private record Result(JobView job, String reason) {}

    /// @param file null unless the request has no source
    void start(ReplayRequest request, @Nullable ImportFile file) {
        AtomicBoolean hasStarted = new AtomicBoolean();
        BackgroundTask<Result> task = BackgroundTask.shown(t("replay.task"), progress -> {
            ReplayRequest.Source source = file == null
                    ? request.source()
                    : new StationImport(link::upload)
                            .upload(file, (part, _) -> progress.report(part, t("replay.uploading")));
            JobView job = link.start(
                    new ReplayRequest(source, request.target(), request.edits(), request.itemsPerSecond(), null));
            hasStarted.set(true);
            job = follow(job, progress);
            return new Result(
                    job,
                    StationName.inText(
                            job.failed() > 0 ? link.firstFailure(job.id()).orElse("") : job.note()));
        });
        desk.runner()
                .run(task.onSuccess(this::report)
                        .onFailure(desk.notices()::failed)
                        .onFinished(() -> {
                            if (task.cancelled() && hasStarted.get()) {
                                desk.notices()
                                        .offering(
                                                t("replay.continues"),
                                                t("replay.jobs"),
                                                () -> desk.navigator().go(new Place.Activity()));
                            }
                        }));
    }

    private JobView follow(JobView started, BackgroundTask.Progress progress) throws InterruptedException {
        JobView job = started;
        long lastResponse = System.nanoTime();
        while (job.runs()) {
            Thread.sleep(POLL_INTERVAL);
            try {
                job = link.job(job.id());
                lastResponse = System.nanoTime();
            } catch (LinkException failure) {
                if (!failure.isPassing() || System.nanoTime() - lastResponse > GATEWAY_TIMEOUT.toNanos()) {
                    throw failure;
                }
            }
            String count = t("activity.progress", Figures.count(job.done()), Figures.count(job.total()));
            progress.report(
                    (double) (job.done() + job.skipped() + job.failed()) / Math.max(1, job.total()),
                    job.note().isEmpty() ? count : StationName.inText(job.note()));
        }
        return job;
    }

    private void report(Result result) {
        JobView job = result.job();
        String sent = t("replay.done", Figures.count(job.done()), job.done());
        long others = job.total() - job.done() - job.failed();
        if (job.state() != JobView.State.DONE) {
            desk.notices()
                    .warn(t(
                            "replay.stopped",
                            sent,
                            t("activity.state." + job.state().word()),
                            result.reason()));
        } else if (job.failed() > 0) {
            desk.notices().warn(t("replay.failed", sent, Figures.count(job.failed()), result.reason()));
        } else {
            // Not a success yet: the consumers may fail them again.
            desk.notices()
                    .pending(
                            others > 0 ? t("replay.skipped", sent, Figures.count(others)) : sent,
                            t("replay.job"),
                            () -> desk.navigator().go(new Place.Activity()));
        }
    }
}
