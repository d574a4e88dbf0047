package dev.stationmaster.desktop.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.FaultStatus;
import dev.stationmaster.desktop.drill.DrillReport.Event;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.traffic.CheckTally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The steps of one drill under its workload: baseline, fault, recovery, and the count. Used by one thread.
final class Drill {
    private static final Duration BASELINE = Duration.ofSeconds(3);
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration TAIL = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final DrillPlan plan;
    private final LeaseHolder lease;
    private final DrillWorkload workload;
    private final DrillTimeline timeline;
    private final DrillRunner.Observer observer;
    private FaultStatus status;

    Drill(
            DrillPlan plan,
            LeaseHolder lease,
            DrillWorkload workload,
            DrillTimeline timeline,
            DrillRunner.Observer observer) {
        this.plan = plan;
        this.lease = lease;
        this.workload = workload;
        this.timeline = timeline;
        this.observer = observer;
        this.status = lease.send("renew");
    }

    /// @param nodeName the server name of the plan's node
    DrillReport run(ConsoleLink link, String nodeName, CheckTally tally) throws InterruptedException {
        await(BASELINE, () -> status.isRestored());
        makeLeader(nodeName);
        status = lease.send("inject");
        await(RECOVERY_TIMEOUT.plusSeconds(plan.seconds()), () -> status.isRestored());
        if (status.injectedAtMillis() == 0) {
            throw ClusterException.failed(
                    "SM-DRILL", t("drill.not.started", status.error().isEmpty() ? status.earlyEnd() : status.error()));
        }
        // The gateway's view may still be the one from before a short fault.
        await(TAIL, () -> false);
        RecoveryTracker recovery = new RecoveryTracker();
        boolean isHealthy = status.error().isEmpty()
                && await(RECOVERY_TIMEOUT, () -> recovery.observe(isHealthy(link), System.currentTimeMillis()));
        Long recoveryMillis = isHealthy ? recovery.recoveryMillis(status.undoneAtMillis()) : null;
        workload.stopPublishing();
        await(DELIVERY_TIMEOUT, () -> workload.publishedUntilMillis() != 0 && tally.seen() >= timeline.acknowledged());
        String problem = !status.error().isEmpty()
                ? status.error()
                : isHealthy ? "" : t("drill.not.recovered", RECOVERY_TIMEOUT.toMinutes());
        return report(new DrillReport.Outcome(
                tally.lost(timeline.acknowledged()),
                tally.storedTwice(),
                tally.outOfOrder(),
                tally.deliveredAgain(),
                recoveryMillis,
                problem));
    }

    /// The fault must hit the leader of the measured partition.
    private void makeLeader(String nodeName) throws InterruptedException {
        long deadline = System.nanoTime() + LEADER_TIMEOUT.toNanos();
        BooleanSupplier isDone = () -> timeline.leader() == plan.node() || status.isRestored();
        while (!isDone.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw ClusterException.failed(
                        "SM-DRILL",
                        t("drill.not.started", t("drill.not.leader", plan.node(), LEADER_TIMEOUT.toSeconds())));
            }
            workload.requestLeader(nodeName);
            await(TAIL, isDone);
        }
    }

    private boolean isHealthy(ConsoleLink link) {
        try {
            var cluster = link.briefCluster();
            boolean isRecent = System.currentTimeMillis() - cluster.ageMillis() > status.undoneAtMillis();
            return isRecent && cluster.state().equals("healthy");
        } catch (LinkException _) {
            return false;
        }
    }

    /// Reports progress until the condition holds.
    ///
    /// @return false at the timeout
    private boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
            workload.requireRunning();
            status = lease.send(observer.isUndoRequested() ? "undo" : "renew");
            observer.onProgress(report(null));
        }
        return true;
    }

    private DrillReport report(DrillReport.@Nullable Outcome outcome) {
        long end = workload.publishedUntilMillis() == 0 ? System.currentTimeMillis() : workload.publishedUntilMillis();
        long injected = status.injectedAtMillis();
        return new DrillReport(
                plan.fault(),
                plan.node(),
                plan.seconds(),
                lease.station(),
                timeline.startMillis(),
                injected,
                status.undoneAtMillis(),
                status.earlyEnd(),
                timeline.acknowledged(),
                injected == 0 ? 0 : timeline.longestPauseMillis(injected, end),
                workload.retries(),
                outcome,
                events(outcome == null ? null : outcome.recoveryMillis()),
                timeline.samples(end));
    }

    private List<Event> events(@Nullable Long recoveryMillis) {
        List<Event> events = new ArrayList<>();
        if (status.injectedAtMillis() != 0) {
            events.add(new Event(
                    status.injectedAtMillis(), t("drill.event." + plan.fault().id(), plan.node())));
        }
        for (DrillTimeline.LeaderChange change : timeline.leaderChanges()) {
            events.add(new Event(change.atMillis(), t("drill.event.leader", change.from(), change.to())));
        }
        if (status.undoneAtMillis() != 0) {
            String text = status.earlyEnd().isEmpty()
                    ? t("drill.event.undo." + plan.fault().id(), plan.node())
                    : t("drill.event.early", status.earlyEnd());
            events.add(new Event(status.undoneAtMillis(), text));
        }
        if (recoveryMillis != null) {
            events.add(new Event(
                    status.undoneAtMillis() + recoveryMillis, t("drill.event.healthy", Figures.span(recoveryMillis))));
        }
        events.sort(Comparator.comparingLong(Event::atMillis));
        return events;
    }
}
