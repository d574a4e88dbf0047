package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.GroupId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.util.TimeDuration;

/// Forwards selected metrics of Ratis to the node's meters. Ratis loads one instance for the process as a service.
///
/// The others are discarded: Ratis updates a dozen timers for each entry, and some names contain peer IDs, which
/// change with each replaced disk. Thread-safe.
public final class RatisMetrics extends MetricRegistries {
    private static final String FSYNC_TIMER = "syncTime";
    private static final Map<String, NodeMeter> TIMERS = Map.of(
            "electionTime", NodeMeter.RAFT_ELECTION_TIME,
            "follower_append_entry_latency", NodeMeter.RAFT_FOLLOWER_APPEND);
    private static final Map<String, NodeMeter> COUNTERS = Map.of(
            "electionCount", NodeMeter.RAFT_ELECTIONS,
            "timeoutCount", NodeMeter.RAFT_ELECTION_TIMEOUTS,
            "transferLeadershipCount", NodeMeter.RAFT_LEADERSHIP_TRANSFERS,
            "appendEntryCount", NodeMeter.RAFT_APPENDED_ENTRIES,
            "cacheHitCount", NodeMeter.RAFT_CACHE_HITS,
            "cacheMissCount", NodeMeter.RAFT_CACHE_MISSES,
            "numResourceLimitHits", NodeMeter.RAFT_LIMIT_HITS);

    private static final Timekeeper NO_TIMER = () -> () -> 0;
    private static final LongCounter NO_COUNTER = new Counter(_ -> {});

    /// The meters of one replica, by their names in Ratis.
    private record Meters(Map<String, Timekeeper> timers, Map<String, LongCounter> counters) {
        static final Meters NONE = new Meters(Map.of(), Map.of());
    }

    /// By Ratis' member ID, which is the prefix of all registries of a replica.
    private final Map<String, Meters> replicas = new ConcurrentHashMap<>();

    /// Call it before the replica is opened.
    static void attach(RaftGroupMemberId member, GroupId group, NodeMetrics metrics) {
        if (MetricRegistries.global() instanceof RatisMetrics global) {
            Map<String, Timekeeper> timers = new HashMap<>();
            timers.put(FSYNC_TIMER, timer(metrics.recorder(NodeMeter.FSYNC)));
            TIMERS.forEach((name, meter) -> timers.put(name, timer(metrics.recorder(meter, "group", group.name()))));
            Map<String, LongCounter> counters = new HashMap<>();
            COUNTERS.forEach(
                    (name, meter) -> counters.put(name, new Counter(metrics.recorder(meter, "group", group.name()))));
            global.replicas.put(member.toString(), new Meters(timers, counters));
        }
    }

    private static Timekeeper timer(LongConsumer recorder) {
        return () -> {
            long start = System.nanoTime();
            return () -> {
                long nanos = System.nanoTime() - start;
                recorder.accept(nanos);
                return nanos;
            };
        };
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return new Registry(info, replicas.getOrDefault(info.getPrefix(), Meters.NONE));
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        return true;
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.empty();
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.of();
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return Set.of();
    }

    @Override
    public void clear() {}

    @Override
    public void addReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

    @Override
    public void removeReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

    @Override
    public void enableJmxReporter() {}

    @Override
    public void enableConsoleReporter(TimeDuration period) {}

    private record Registry(MetricRegistryInfo info, Meters meters) implements RatisMetricRegistry {
        @Override
        public Timekeeper timer(String name) {
            return meters.timers().getOrDefault(name, NO_TIMER);
        }

        @Override
        public LongCounter counter(String name) {
            return meters.counters().getOrDefault(name, NO_COUNTER);
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> value) {}

        @Override
        public boolean remove(String name) {
            return true;
        }

        @Override
        public MetricRegistryInfo getMetricRegistryInfo() {
            return info;
        }
    }

    /// Ratis only increments the forwarded counters, and reads none.
    private record Counter(LongConsumer recorder) implements LongCounter {
        @Override
        public void inc(long by) {
            recorder.accept(by);
        }

        @Override
        public void dec(long by) {}

        @Override
        public long getCount() {
            return 0;
        }
    }
}
