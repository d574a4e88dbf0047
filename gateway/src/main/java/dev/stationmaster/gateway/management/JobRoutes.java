package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.JobEndpoints;
import dev.stationmaster.gateway.api.MonitoringEndpoints;
import dev.stationmaster.gateway.audit.AuditTrail;
import dev.stationmaster.gateway.compat.TaskForm;
import dev.stationmaster.gateway.contract.JobOutcomesView;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.JobsView;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.gateway.jobs.Jobs;

/// `/api/console/jobs` and `/api/console/activity`: what the gateway does on its own, and what people did.
public final class JobRoutes {
    private static final int TASKS_MAX = 100;

    private final Jobs jobs;
    private final AuditTrail audit;

    public JobRoutes(Jobs jobs, AuditTrail audit) {
        this.jobs = jobs;
        this.audit = audit;
    }

    public void addTo(ApiRouter router) {
        router.add(JobEndpoints.LIST, request -> {
            JobsView all =
                    jobs.list(JobEndpoints.BEFORE.of(request), JobEndpoints.LIMIT.countOf(request), request.rights());
            return JobEndpoints.KINDS.of(request).equals("all") ? all : withoutReplays(all);
        });
        router.add(JobEndpoints.START, this::start);
        router.add(JobEndpoints.GET, request -> jobs.get(JobEndpoints.ID.of(request)));
        router.add(JobEndpoints.LIST_OUTCOMES, this::outcomes);
        router.add(JobEndpoints.CHANGE, this::change);
        router.add(
                MonitoringEndpoints.LIST_TASKS,
                request -> TaskForm.All.of(withoutReplays(jobs.list(Long.MAX_VALUE, TASKS_MAX, request.rights()))
                        .jobs()));
        router.add(
                JobEndpoints.LIST_AUDIT_LOG,
                request -> audit.list(JobEndpoints.BEFORE.of(request), JobEndpoints.LIMIT.countOf(request)));
    }

    private static JobsView withoutReplays(JobsView page) {
        return new JobsView(
                page.jobs().stream()
                        .filter(job -> !job.kind().equals(ReplayRequest.KIND))
                        .toList(),
                page.next());
    }

    private JobView start(ApiRequest<JobRequest> request) {
        return jobs.start(request.body(), request.user());
    }

    private JobOutcomesView outcomes(ApiRequest<Void> request) {
        return jobs.outcomes(
                JobEndpoints.ID.of(request),
                JobEndpoints.RESULT.maybeOf(request),
                JobEndpoints.AFTER.of(request),
                JobEndpoints.LIMIT.countOf(request));
    }

    private JobView change(ApiRequest<Void> request) {
        long id = JobEndpoints.ID.of(request);
        return switch (JobEndpoints.ACTION.of(request)) {
            case "pause" -> jobs.pause(id);
            case "resume" -> jobs.resume(id);
            default -> jobs.cancel(id);
        };
    }
}
