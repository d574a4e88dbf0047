package dev.stationmaster.gateway.watch;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Forecasts when the backlog of one consumer group is gone, from the lag of each partition. Thread-safe.
///
/// What matters is whether the other partitions get faster when one is empty:
///
/// - The Memphis SDKs pull from the partitions in turn, and an empty one keeps its turn. The slowest partition decides,
///   as it does for a client with a worker for each partition.
/// - A client that feeds all partitions to the same workers keeps its total rate. The total lag decides.
///
/// For a client that is not an SDK, the range covers both until a partition has finished and shown which applies.
final class DrainForecast {
    /// A partition with no more than this, or than one step, is caught up by the next pull.
    private static final long BACKLOG_MESSAGES_MIN = 10;

    /// A partition that has not begun to fall after this long, and after several steps of the others, is left behind.
    private static final double START_SECONDS = 15;

    private static final int START_STEPS = 3;

    /// How long the remaining partitions are observed after one has finished.
    private static final double PROBE_SECONDS = 5;

    /// A smaller expected speedup cannot be told from noise.
    private static final double PROBE_SPEEDUP_MIN = 1.3;

    /// @param perSecond the net rate at which the lag falls, positive
    /// @param margin the uncertainty of the rate, as a fraction of it
    /// @param earliestSeconds and `latestSeconds` differ while it is unknown how the client reads
    record Estimate(double perSecond, double margin, double earliestSeconds, double latestSeconds) {
        static Estimate of(LagTrend falling) {
            double rate = -falling.perSecond();
            return new Estimate(rate, falling.margin() / rate, falling.lag() / rate, falling.lag() / rate);
        }
    }

    private enum Workers {
        UNKNOWN,
        SHARED,
        PER_PARTITION
    }

    /// The lag of a partition when another one finished.
    ///
    /// @param lag null until `atSeconds`, while the other's last messages are still being handled
    /// @param sharedPerSecond from this rate on, it has got a part of the other's workers
    private record Probe(
            FallingLag partition,
            double atSeconds,
            @Nullable Long lag,
            double sharedPerSecond) {}

    private final FallingLag total = new FallingLag();
    private final Map<Integer, FallingLag> partitions = new HashMap<>();
    private final RecentMax backlogCount = new RecentMax();
    private List<FallingLag> backlogs = List.of();
    private Workers workers = Workers.UNKNOWN;
    private @Nullable Probe probe;
    private double fallingSinceSeconds;

    /// @param group a complete reading
    synchronized void add(double atSeconds, GroupFigures group) {
        total.add(atSeconds, group.lag());
        if (total.trend(atSeconds).isEmpty()) {
            fallingSinceSeconds = atSeconds;
        }
        for (GroupFigures.OnPartition on : group.partitions()) {
            long lag = on.consumer().lag();
            if (lag == 0) {
                partitions.remove(on.partition());
            } else {
                partitions
                        .computeIfAbsent(on.partition(), _ -> new FallingLag())
                        .add(atSeconds, lag);
            }
        }
        long small =
                partitions.values().stream().mapToLong(FallingLag::stepSize).reduce(BACKLOG_MESSAGES_MIN, Math::max);
        int before = backlogs.size();
        backlogs = partitions.values().stream()
                .filter(partition -> partition.lag() > small)
                .toList();
        backlogCount.add(atSeconds, backlogs.size());
        observeWorkers(atSeconds, before);
    }

    private void observeWorkers(double atSeconds, int backlogsBefore) {
        if (probe != null && probe.lag == null && atSeconds >= probe.atSeconds) {
            probe = new Probe(probe.partition, atSeconds, probe.partition.lag(), probe.sharedPerSecond);
        } else if (probe != null && probe.lag != null && atSeconds - probe.atSeconds >= PROBE_SECONDS) {
            if (backlogs.contains(probe.partition)) {
                double rate = (probe.lag - probe.partition.lag()) / (atSeconds - probe.atSeconds);
                workers = rate >= probe.sharedPerSecond ? Workers.SHARED : Workers.PER_PARTITION;
            }
            probe = null;
        }
        if (!backlogs.isEmpty() && backlogsBefore >= PROBE_SPEEDUP_MIN * backlogs.size()) {
            double halfSpeedup = (1 + (double) backlogsBefore / backlogs.size()) / 2;
            FallingLag largest = Collections.max(backlogs, Comparator.comparingLong(FallingLag::lag));
            long remainder = partitions.values().stream()
                    .filter(partition -> !backlogs.contains(partition))
                    .mapToLong(FallingLag::lag)
                    .max()
                    .orElse(0);
            probe = largest.trend(atSeconds)
                    .map(trend -> -trend.perSecond())
                    .map(rate -> new Probe(largest, atSeconds + remainder / rate, null, rate * halfSpeedup))
                    .orElse(null);
        }
    }

    /// For a client that reads the partitions in turn; empty unless the lag is falling on all that have a backlog.
    synchronized Optional<Estimate> inTurn(double nowSeconds) {
        Optional<Estimate> all = total.trend(nowSeconds).map(Estimate::of);
        if (isAnyLeftBehind(nowSeconds)) {
            return Optional.empty();
        }
        // Until each partition has had two turns, each is assumed to get an equal part of the total rate.
        return slowest(nowSeconds, all).or(() -> all.map(this::inEqualParts));
    }

    /// For any other client; empty unless the total lag is falling.
    synchronized Optional<Estimate> concurrent(double nowSeconds) {
        Optional<Estimate> all = total.trend(nowSeconds).map(Estimate::of);
        Optional<Estimate> slowest = slowest(nowSeconds, all);
        return switch (workers) {
            case SHARED -> all;
            case PER_PARTITION -> slowest.or(() -> all);
            case UNKNOWN ->
                all.map(shared -> new Estimate(
                        shared.perSecond,
                        shared.margin,
                        shared.earliestSeconds,
                        Math.max(shared.latestSeconds, slowest.orElseGet(() -> inEqualParts(shared)).latestSeconds)));
        };
    }

    /// Whether the total lag falls while that of a partition does not.
    synchronized boolean isAnyLeftBehind(double nowSeconds) {
        double pause = backlogs.stream().mapToDouble(FallingLag::pauseSeconds).reduce(0, Math::max);
        double turn = Math.max(pause, total.pauseSeconds() * backlogs.size());
        return nowSeconds - fallingSinceSeconds > Math.max(START_SECONDS, START_STEPS * turn)
                && backlogs.stream()
                        .anyMatch(partition -> partition.trend(nowSeconds).isEmpty());
    }

    private Optional<Estimate> slowest(double nowSeconds, Optional<Estimate> all) {
        Estimate slowest = null;
        double sum = 0;
        for (FallingLag partition : partitions.values()) {
            Estimate own = partition.trend(nowSeconds).map(Estimate::of).orElse(null);
            if (own != null) {
                sum += own.perSecond;
                slowest = slowest == null || own.latestSeconds > slowest.latestSeconds ? own : slowest;
            } else if (backlogs.contains(partition)) {
                return Optional.empty();
            }
        }
        if (slowest == null) {
            return Optional.empty();
        }
        // During a long turn, a partition's latest readings overstate its mean rate.
        double perSecond = Math.min(sum, all.map(Estimate::perSecond).orElse(sum));
        double seconds = slowest.latestSeconds * sum / perSecond;
        return Optional.of(new Estimate(perSecond, slowest.margin, seconds, seconds));
    }

    private Estimate inEqualParts(Estimate all) {
        long largest = backlogs.stream().mapToLong(FallingLag::lag).max().orElse(0);
        double seconds = Math.max(all.latestSeconds, largest * backlogCount.value() / all.perSecond);
        return new Estimate(all.perSecond, all.margin, seconds, seconds);
    }
}
