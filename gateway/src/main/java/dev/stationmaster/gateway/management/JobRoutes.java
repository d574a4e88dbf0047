package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.gateway.audit.AuditTrail;
import dev.stationmaster.gateway.compat.TaskForm;
import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.gateway.contract.JobOutcomesView;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.JobsView;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.jobs.Jobs;

/// `/api/console/jobs` and `/api/console/activity`: what the gateway does on its own, and what people did.
public final class JobRoutes {
    private static final Parameter.Whole ID = Parameter.whole("id", 0, Long.MAX_VALUE);
    private static final Parameter.Text ACTION = Parameter.oneOf("action", "pause", "resume", "cancel");
    private static final Parameter.Whole BEFORE = Parameter.whole("before", 0, Long.MAX_VALUE)
            .or(Long.MAX_VALUE)
            .means("Pagination cursor: `next` from the previous page");
    private static final Parameter.Whole AFTER =
            Parameter.whole("after", 0, Long.MAX_VALUE).or(0).means("Pagination cursor: `next` from the previous page");
    private static final Parameter.Whole LIMIT =
            Parameter.count("limit").or(100).means("Maximum number of results");
    private static final Parameter.Text RESULT =
            Parameter.text("result").means("Filter by result: done, skipped or failed");

    private static final int TASKS_MAX = 100;

    private final Jobs jobs;
    private final AuditTrail audit;

    public JobRoutes(Jobs jobs, AuditTrail audit) {
        this.jobs = jobs;
        this.audit = audit;
    }

    public void addTo(Router router) {
        router.add(Route.get(
                                "/api/console/jobs",
                                request -> json(jobs.list(BEFORE.of(request), LIMIT.countOf(request))))
                        .says("List jobs, newest first")
                        .with(BEFORE, LIMIT)
                        .answers(JobsView.class)
                        .refuses(400))
                .add(Route.post("/api/console/jobs", this::start)
                        .says("Start a job, or preview it with a dry run")
                        .takes(JobRequest.class)
                        .answers(JobView.class)
                        .refuses(400, 404, 406))
                .add(Route.get("/api/console/jobs/{id}", request -> json(jobs.get(ID.of(request))))
                        .says("Get the progress of a job")
                        .with(ID)
                        .answers(JobView.class)
                        .refuses(400, 404))
                .add(Route.get("/api/console/jobs/{id}/outcomes", this::outcomes)
                        .says("List the result of each item of a job")
                        .with(ID, RESULT, AFTER, LIMIT)
                        .answers(JobOutcomesView.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/jobs/{id}/{action}", this::change)
                        .says("Pause, resume or cancel a job")
                        .with(ID, ACTION)
                        .answers(JobView.class)
                        .refuses(400, 404, 406))
                .add(Route.get(
                                "/api/asyncTasks/getAsyncTasks",
                                _ -> json(TaskForm.All.of(
                                        jobs.list(Long.MAX_VALUE, TASKS_MAX).jobs())))
                        .says("List running and recently finished jobs")
                        .answers(TaskForm.All.class))
                .add(Route.get(
                                "/api/console/activity",
                                request -> json(audit.list(BEFORE.of(request), LIMIT.countOf(request))))
                        .says("List audit log entries, newest first")
                        .with(BEFORE, LIMIT)
                        .answers(ActivityView.class)
                        .refuses(400));
    }

    private Response start(Request request) {
        return json(jobs.start(
                Bodies.read(request, JobRequest.class),
                request.caller(Caller.class).username()));
    }

    private Response outcomes(Request request) {
        return json(jobs.outcomes(ID.of(request), RESULT.maybeOf(request), AFTER.of(request), LIMIT.countOf(request)));
    }

    private Response change(Request request) {
        long id = ID.of(request);
        return json(
                switch (ACTION.of(request)) {
                    case "pause" -> jobs.pause(id);
                    case "resume" -> jobs.resume(id);
                    default -> jobs.cancel(id);
                });
    }
}
