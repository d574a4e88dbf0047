package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqp.TrafficReport.Counts;
import dev.stationmaster.engine.amqp.TrafficReport.EdgeRate;
import dev.stationmaster.engine.amqp.TrafficReport.Unroutable;
import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Counts the messages that pass this node's exchanges. A routed message costs a map lookup and an increment for each
/// exchange and each destination. Thread-safe.
final class ExchangeCounters implements RouteListener {
    /// Above the limit on exchanges, because the counts of deleted ones are kept while they have recent drops.
    static final int EXCHANGES_MAX = 10_000;

    static final int EDGES_MAX = 50_000;
    static final int REPORTED_EDGES_MAX = 2_000;
    static final int IDLE_SAMPLES_MAX = 60;

    private static final int RATE_SAMPLES = 3;
    private static final long DROPS_WINDOW_MILLIS = ExchangeRequests.Drops.WINDOW.toMillis();

    private final Map<String, ExchangeMeter> exchanges = new ConcurrentHashMap<>();
    private final Map<RouteEdge, RateMeter> edges = new ConcurrentHashMap<>();
    private final Predicate<String> isDeclared;
    private final LongConsumer droppedMetric;
    private final LongConsumer returnedMetric;
    private final InstantSource clock;

    // Confined to the thread that samples.
    private final long[] sampleNanos = new long[RATE_SAMPLES];
    private int slot;

    /// A count and its rate over the last samples.
    private static class RateMeter {
        final LongAdder count = new LongAdder();
        private final long[] samples = new long[RATE_SAMPLES];
        private int idleSamples;

        /// Written by the thread that samples.
        volatile double perSecond;

        final void sample(int slot, double seconds) {
            long now = count.sum();
            idleSamples = now == samples[slot] ? idleSamples + 1 : 0;
            perSecond = (now - samples[slot]) / seconds;
            samples[slot] = now;
        }

        final boolean isIdle() {
            return idleSamples >= IDLE_SAMPLES_MAX;
        }
    }

    private static final class ExchangeMeter extends RateMeter {
        // Guarded by `this`.
        private long dropped;
        private @Nullable Unroutable unroutable;
        private @Nullable Unroutable drops;

        synchronized void onUnroutable(String routingKey, boolean isReturned, long nowMillis) {
            Unroutable one = new Unroutable(1, nowMillis, nowMillis, routingKey);
            unroutable = Unroutable.sum(unroutable, one);
            if (!isReturned) {
                dropped++;
                drops = Unroutable.sum(recentDrops(nowMillis), one);
            }
        }

        synchronized @Nullable Unroutable recentDrops(long nowMillis) {
            return drops != null && nowMillis - drops.lastMillis() < DROPS_WINDOW_MILLIS ? drops : null;
        }

        synchronized Counts counts(long nowMillis) {
            return new Counts(count.sum(), perSecond, dropped, unroutable, recentDrops(nowMillis));
        }
    }

    /// @param isDeclared whether an exchange exists
    ExchangeCounters(
            Predicate<String> isDeclared,
            LongConsumer droppedMetric,
            LongConsumer returnedMetric,
            InstantSource clock,
            long nowNanos) {
        this.isDeclared = isDeclared;
        this.droppedMetric = droppedMetric;
        this.returnedMetric = returnedMetric;
        this.clock = clock;
        Arrays.fill(sampleNanos, nowNanos);
    }

    /// Samples on the services' thread until the node stops.
    static ExchangeCounters start(ProtocolContext context, Topology topology) {
        ExchangeCounters counters = new ExchangeCounters(
                name -> topology.exchange(name).isPresent(),
                context.meters().unroutable("dropped"),
                context.meters().unroutable("returned"),
                InstantSource.system(),
                System.nanoTime());
        context.stations()
                .scheduler()
                .scheduleWithFixedDelay(() -> counters.sample(System.nanoTime()), 1, 1, TimeUnit.SECONDS);
        return counters;
    }

    @Override
    public void onExchange(Exchange exchange) {
        meterOf(exchange.name()).count.increment();
    }

    @Override
    public void onBinding(Binding binding, boolean isFirst) {
        if (isFirst) {
            count(RouteEdge.of(binding));
        }
    }

    @Override
    public void onAlternate(Exchange exchange, String alternate) {
        count(RouteEdge.ofAlternate(exchange, alternate));
    }

    /// @param exchange the qualified name of a default exchange
    void onDefaultExchange(String exchange, Collection<Queue> queues) {
        meterOf(exchange).count.increment();
        for (Queue queue : queues) {
            count(RouteEdge.ofDefault(exchange, queue.name()));
        }
    }

    /// @param isReturned whether the publisher is notified
    void onUnroutable(String exchange, String routingKey, boolean isReturned) {
        (isReturned ? returnedMetric : droppedMetric).accept(1);
        meterOf(exchange).onUnroutable(routingKey, isReturned, clock.millis());
    }

    /// Beyond the limit, a meter that is not kept.
    private ExchangeMeter meterOf(String exchange) {
        ExchangeMeter meter = exchanges.get(exchange);
        if (meter != null) {
            return meter;
        }
        return exchanges.size() < EXCHANGES_MAX
                ? exchanges.computeIfAbsent(exchange, _ -> new ExchangeMeter())
                : new ExchangeMeter();
    }

    private void count(RouteEdge edge) {
        RateMeter meter = edges.get(edge);
        if (meter != null) {
            meter.count.increment();
        } else if (edges.size() < EDGES_MAX) {
            edges.computeIfAbsent(edge, _ -> new RateMeter()).count.increment();
        }
    }

    /// Updates the rates and removes unused meters. One thread calls it about once a second.
    void sample(long nowNanos) {
        double seconds = Math.max(1, nowNanos - sampleNanos[slot]) / 1e9;
        exchanges.values().forEach(meter -> meter.sample(slot, seconds));
        edges.values().forEach(meter -> meter.sample(slot, seconds));
        sampleNanos[slot] = nowNanos;
        slot = (slot + 1) % RATE_SAMPLES;
        edges.values().removeIf(RateMeter::isIdle);
        boolean isCrowded = exchanges.size() > EXCHANGES_MAX / 2;
        long nowMillis = clock.millis();
        exchanges.entrySet().removeIf(entry -> isUnused(entry.getKey(), entry.getValue(), isCrowded, nowMillis));
    }

    private boolean isUnused(String exchange, ExchangeMeter meter, boolean isCrowded, long nowMillis) {
        if (VisibleTopology.isDefaultExchange(exchange)) {
            // Each virtual host has one, and their number has no limit.
            return isCrowded && meter.isIdle();
        }
        return !isDeclared.test(exchange) && (isCrowded || (meter.isIdle() && meter.recentDrops(nowMillis) == null));
    }

    TrafficReport report(TrafficReport.Request request) {
        String vhost = request.vhost();
        Predicate<String> isInHost = name -> request.equals(TrafficReport.Request.ALL_HOSTS)
                || VirtualHost.of(name).name().equals(vhost);
        long nowMillis = clock.millis();
        Map<String, Counts> counts = new HashMap<>();
        exchanges.forEach((name, meter) -> {
            if (vhost == null ? meter.recentDrops(nowMillis) != null : isInHost.test(name)) {
                counts.put(name, meter.counts(nowMillis));
            }
        });
        if (vhost == null) {
            return new TrafficReport(counts, List.of(), false);
        }
        List<EdgeRate> rates = edges.entrySet().stream()
                .filter(entry -> isInHost.test(entry.getKey().from()))
                .map(entry -> new EdgeRate(entry.getKey(), entry.getValue().perSecond))
                .sorted(Comparator.comparingDouble(EdgeRate::perSecond).reversed())
                .toList();
        boolean isComplete = edges.size() < EDGES_MAX
                && (rates.size() <= REPORTED_EDGES_MAX
                        || rates.get(REPORTED_EDGES_MAX).perSecond() == 0);
        return new TrafficReport(counts, rates.subList(0, Math.min(rates.size(), REPORTED_EDGES_MAX)), isComplete);
    }
}
