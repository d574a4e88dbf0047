package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.group.Topology;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Carries out the recorded moves while this node leads the meta group: a few copy at a time, and each is attempted
/// until it has ended. It keeps nothing that the next leader needs. Thread-safe; nothing blocks.
public final class StreamMover {
    private static final Logger LOG = LoggerFactory.getLogger(StreamMover.class);

    private static final int COPYING_MAX = 3;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long RETRY_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /// A move that keeps failing for this long with a frozen source is undone, so that the stream is served again.
    private static final long FROZEN_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    /// Between undoing a move and starting it again.
    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// How often a waiting move checks whether a deposed leader has frozen its source.
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// A move that its groups refuse for this long is abandoned.
    private static final long REFUSED_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

    /// Before a move is abandoned: how often it is at least retried, and how often its copy may be discarded.
    private static final int RETRIES_MAX = 5;

    private static final int ABANDONED_MAX = 1000;

    record Abandoned(Move move, String problem) {}

    /// What this leader has tried for one stream.
    private static final class Progress {
        boolean running;
        boolean copying;
        boolean frozen;
        int failures;
        long frozenFailureTicks;
        long retryTicks;
        long probeTicks;
        long restartTicks;
        String problem = "";
        int refusals;
        long refusedTicks;
        int restarts;
        long restartedEpoch;

        Progress(long now) {
            retryTicks = now;
            probeTicks = now;
            restartTicks = now;
        }
    }

    private final MetaDirectory directory;
    private final MoveHost host;
    private final long unflushedNanos;

    /// By stream ID.
    private final Map<Long, Progress> progress = new HashMap<>();

    /// By stream ID, until the stream is moved again.
    private final LinkedHashMap<Long, Abandoned> abandoned = new LinkedHashMap<>();

    private volatile boolean leading;
    private boolean turnScheduled;

    /// @param unflushed how long a committed entry may lack its fsync: zero, or the cluster's sync interval
    public StreamMover(MetaDirectory directory, MoveHost host, Duration unflushed) {
        this.directory = directory;
        this.host = host;
        this.unflushedNanos = unflushed.toNanos();
    }

    /// This node leads the meta group.
    public void start() {
        leading = true;
        wake();
    }

    public void stop() {
        leading = false;
    }

    /// The meta group has applied a change.
    public synchronized void wake() {
        if (leading && !turnScheduled && !(directory.moves().isEmpty() && progress.isEmpty())) {
            turnScheduled = true;
            host.schedule(0, this::turn);
        }
    }

    /// Why moves make no progress, by stream ID.
    synchronized Map<Long, String> problems() {
        Map<Long, String> problems = new HashMap<>();
        progress.forEach((streamId, one) -> problems.put(streamId, one.problem));
        return problems;
    }

    /// The moves that this node has abandoned and that are undone.
    synchronized List<Abandoned> abandoned() {
        return abandoned.values().stream()
                .filter(one -> directory.move(one.move().streamId()) == null)
                .toList();
    }

    private synchronized void turn() {
        turnScheduled = false;
        progress.entrySet().removeIf(one -> !one.getValue().running && directory.move(one.getKey()) == null);
        long now = host.nanos();
        long free = COPYING_MAX
                - progress.values().stream().filter(one -> one.copying).count();
        for (Move move : directory.moves()) {
            abandoned.computeIfPresent(
                    move.streamId(),
                    (_, failed) -> failed.move().epoch() == move.epoch() && move.phase() != Move.Phase.SWITCHED
                            ? failed
                            : null);
            Progress one = progress.computeIfAbsent(move.streamId(), _ -> new Progress(now));
            if (!leading || one.running || now - one.retryTicks < 0) {
                continue;
            }
            if (move.phase() != Move.Phase.COPYING || one.frozen) {
                attempt(move, one, MoveAttempt::run);
            } else if (free > 0 && now - one.restartTicks >= 0) {
                free--;
                one.copying = true;
                attempt(move, one, MoveAttempt::run);
            } else if (now - one.probeTicks >= 0) {
                one.probeTicks = now + PROBE_NANOS;
                host.schedule(PROBE_NANOS, this::wake);
                attempt(move, one, MoveAttempt::runIfFrozen);
            }
        }
    }

    private void attempt(Move move, Progress one, Function<MoveAttempt, CompletableFuture<?>> run) {
        one.running = true;
        MoveAttempt attempt = new MoveAttempt(move, host, unflushedNanos, () -> isCurrent(move));
        // An attempt that outlasts the timeouts of its steps has overcome the last failure.
        int failures = one.failures;
        if (failures > 0) {
            host.schedule(PROBE_NANOS, () -> clearProblem(one, failures));
        }
        var _ = run.apply(attempt)
                .whenComplete((_, failure) -> host.schedule(0, () -> onEnded(move, one, attempt, failure)));
    }

    private synchronized void clearProblem(Progress one, int failures) {
        if (one.running && one.failures == failures) {
            one.problem = "";
            one.refusals = 0;
        }
    }

    private boolean isCurrent(Move move) {
        Move now = directory.move(move.streamId());
        return leading && now != null && now.epoch() == move.epoch() && now.phase() == move.phase();
    }

    private synchronized void onEnded(Move move, Progress one, MoveAttempt attempt, @Nullable Throwable failure) {
        one.running = false;
        one.copying = false;
        if (failure != null && isCurrent(move)) {
            onFailed(move, one, attempt, MoveAttempt.causeOf(failure));
        } else {
            one.frozen = false;
            if (move.phase() != Move.Phase.UNDOING && host.nanos() - one.restartTicks >= 0) {
                one.failures = 0;
                one.problem = "";
            }
            if (failure == null && move.phase() == Move.Phase.SWITCHED) {
                LOG.info("Moved stream {} from group {} to group {}", move.stream(), move.from(), move.to());
            }
        }
        wake();
    }

    private void onFailed(Move move, Progress one, MoveAttempt attempt, Throwable failure) {
        long now = host.nanos();
        String problem = String.valueOf(failure.getMessage());
        if (!problem.equals(one.problem)) {
            LOG.warn("Failed to move stream {} to group {}; will retry: {}", move.stream(), move.to(), problem);
        }
        one.problem = problem;
        if (!one.frozen && attempt.isFrozen()) {
            one.frozen = true;
            one.failures = 0;
            one.frozenFailureTicks = now;
        }
        boolean broken = failure instanceof MoveAttempt.Failure step && step.needsRestart;
        boolean restarts = broken || (one.frozen && now - one.frozenFailureTicks >= FROZEN_NANOS_MAX);
        if (move.phase() == Move.Phase.COPYING && isHopeless(move, one, failure, restarts)) {
            one.refusals = 0;
            one.restarts = 0;
            abandon(move, problem);
        } else if (move.phase() == Move.Phase.COPYING && restarts) {
            host.proposeMeta(MetaCodec.encode(new MetaCommand.RestartMove(move.streamId(), move.epoch())), _ -> {});
            one.restartTicks = now + RESTART_NANOS;
            host.schedule(RESTART_NANOS, this::wake);
        }
        long backoff = one.frozen ? RETRY_NANOS : Math.min(RETRY_NANOS << Math.min(one.failures, 8), RETRY_NANOS_MAX);
        one.failures++;
        one.retryTicks = now + backoff;
        one.probeTicks = one.retryTicks;
        host.schedule(backoff, this::wake);
    }

    /// Counts the failure. A move never gives up while a group is unreachable, or if scaling drops its source.
    private boolean isHopeless(Move move, Progress one, Throwable failure, boolean restarts) {
        if (failure instanceof MoveAttempt.Failure step && step.isUnreachable) {
            one.refusals = 0;
            return false;
        }
        if (one.refusals++ == 0) {
            one.refusedTicks = host.nanos();
        }
        if (restarts && one.restartedEpoch != move.epoch()) {
            one.restartedEpoch = move.epoch();
            one.restarts++;
        }
        Topology topology = directory.topology();
        boolean canStay =
                topology == null || topology.layout().acceptingStreams().contains(move.from());
        return canStay
                && (one.restarts > RETRIES_MAX
                        || (one.refusals > RETRIES_MAX && host.nanos() - one.refusedTicks >= REFUSED_NANOS_MAX));
    }

    /// A move back to the source undoes the copy and ends.
    private void abandon(Move move, String problem) {
        if (abandoned.put(move.streamId(), new Abandoned(move, problem)) == null) {
            LOG.error(
                    "Abandoned the move of stream {} to group {}; it stays in group {}: {}",
                    move.stream(),
                    move.to(),
                    move.from(),
                    problem);
        }
        if (abandoned.size() > ABANDONED_MAX) {
            abandoned.pollFirstEntry();
        }
        Move.Goal back = new Move.Goal(move.streamId(), move.stream(), move.from());
        host.proposeMeta(MetaCodec.encode(new MetaCommand.BeginMoves(List.of(back))), _ -> {});
    }
}
