package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.account.AccountUsage;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.ScheduleCheck;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.FireSchedules;
import dev.stationmaster.engine.replication.PartitionCommand.Firing;
import dev.stationmaster.engine.schedule.CronDialect;
import dev.stationmaster.engine.schedule.Schedule;
import dev.stationmaster.engine.schedule.ScheduleHeaders;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.stream.DueQueue.Due;
import dev.stationmaster.engine.stream.MessageTimers;
import dev.stationmaster.engine.stream.StreamConfig.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proposes the occurrences of one stream's schedules when the leader's wall clock reaches them. Apply accepts each
/// occurrence once, so this class keeps nothing that the next leader needs. Confined to the group loop.
final class ScheduleRunner {
    private static final Logger LOG = LoggerFactory.getLogger(ScheduleRunner.class);

    /// One command is in flight at a time; these limits keep its apply short.
    private static final int FIRINGS_MAX = 1000;

    private static final int BYTES_MAX = 1024 * 1024;
    private static final long PLANNING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

    /// The longest sleep, so that a jump of the wall clock is noticed; also the pause after a refusal.
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// How soon a held schedule is checked again, unless its next occurrence is earlier.
    private static final long HOLD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// A node that has just started may lead before it has loaded the users and schemas, so it checks again sooner.
    private static final long STARTING_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long STARTING_HOLD_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

    private final GroupScope group;
    private final PartitionView stream;
    private final AccountUsage usage;
    private final ScheduleCheck check;
    private final long startTicks;
    private long nextWarningTicks;
    private GroupScope.@Nullable Timer timer;

    /// The due time that [#timer] was set for.
    private long awaitedNanos = Long.MAX_VALUE;

    private boolean busy;

    ScheduleRunner(GroupScope group, PartitionView stream, AccountUsage usage, ScheduleCheck check) {
        this.group = group;
        this.stream = stream;
        this.usage = usage;
        this.check = check;
        this.startTicks = group.ticker();
        this.nextWarningTicks = startTicks + STARTING_NANOS;
    }

    /// The stream's schedules may have changed.
    void onChanged() {
        long next = stream.timers().nextScheduleNanos();
        if (next < awaitedNanos && !busy && !stream.config().sealed()) {
            if (timer != null) {
                timer.cancel();
            }
            awaitedNanos = next;
            timer = group.schedule(Math.clamp(next - group.wallClockNanos(), 0, RECHECK_NANOS), this::run);
        }
    }

    private void run() {
        timer = null;
        awaitedNanos = Long.MAX_VALUE;
        long now = group.wallClockNanos();
        if (stream.timers().nextScheduleNanos() > now || stream.config().sealed()) {
            onChanged();
            return;
        }
        busy = true;
        if (group.defersTimedCommands()) {
            group.schedule(RECHECK_NANOS, this::resume);
            return;
        }
        List<Firing> firings = new ArrayList<>();
        int bytes = plan(now, firings);
        boolean inMemory = stream.config().storage() == Storage.MEMORY;
        boolean counted = usage.isCounting();
        if (firings.isEmpty() || (counted && !usage.take(stream.streamId(), inMemory, bytes))) {
            group.schedule(RECHECK_NANOS, this::resume);
            return;
        }
        group.propose(new FireSchedules(stream.streamId(), firings), outcome -> {
            if (counted) {
                usage.done(inMemory, bytes);
            }
            group.schedule(outcome instanceof Outcome.Done ? 0 : RECHECK_NANOS, this::resume);
        });
    }

    private void resume() {
        busy = false;
        run();
    }

    /// Adds what is due to `firings`, and returns the bytes of those messages.
    private int plan(long now, List<Firing> firings) {
        long deadline = group.ticker() + PLANNING_NANOS_MAX;
        CronDialect dialect = stream.timers().isStation() ? CronDialect.CRONTAB : CronDialect.NATS;
        int bytes = 0;
        for (Due due : stream.timers().schedulesDue(FIRINGS_MAX, now)) {
            try {
                MessageHead head = stream.loadHead(due.sequence(), 0);
                if (head != null) {
                    bytes += head.message().headers().length + head.payloadBytes();
                    Schedule schedule =
                            ScheduleHeaders.of(head.message().headers()).schedule(dialect);
                    Firing firing = firing(due, schedule, now);
                    String reason = due.timeNanos() == MessageTimers.UNRESOLVED ? "" : check.holdReason(stream, head);
                    firings.add(reason.isEmpty() ? firing : hold(firing, reason, now));
                }
            } catch (DamagedRecordException e) {
                if (!e.isAwaitingRepair()) {
                    firings.add(removal(due, e));
                }
            } catch (IllegalArgumentException e) {
                firings.add(removal(due, e));
            }
            if (bytes >= BYTES_MAX || group.ticker() - deadline >= 0) {
                break;
            }
        }
        return bytes;
    }

    private static Firing firing(Due due, Schedule schedule, long now) {
        if (due.timeNanos() == MessageTimers.UNRESOLVED) {
            return new Firing(due.sequence(), due.timeNanos(), schedule.first(now), 0);
        }
        Schedule.Following following = schedule.following(due.timeNanos(), now);
        return new Firing(due.sequence(), due.timeNanos(), following.nextNanos(), following.missed());
    }

    /// Postpones the occurrence instead of dropping it: this node may only be behind with the users or the schemas.
    private Firing hold(Firing firing, String reason, long now) {
        if (group.ticker() - nextWarningTicks >= 0) {
            nextWarningTicks = group.ticker() + WARNING_INTERVAL_NANOS;
            LOG.warn(
                    "[stream {}] Holding the schedule at sequence {}, because {}; the list of schedules shows all that are held",
                    stream.config().name(),
                    firing.sequence(),
                    reason);
        }
        long retry = now + (group.ticker() - startTicks < STARTING_NANOS ? STARTING_HOLD_NANOS : HOLD_NANOS);
        long next = firing.nextNanos() == Schedule.NONE ? retry : Math.min(retry, firing.nextNanos());
        return new Firing(firing.sequence(), firing.dueNanos(), next, 0, true);
    }

    private Firing removal(Due due, RuntimeException cause) {
        LOG.warn(
                "[stream {}] Removing the schedule at sequence {}, which cannot be read: {}",
                stream.config().name(),
                due.sequence(),
                cause.getMessage());
        return new Firing(due.sequence(), due.timeNanos(), Schedule.NONE, 0);
    }
}
