package dev.stationmaster.desktop.control;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What the railway map shows: producers, platforms (partitions) and consumer groups, in the order of their rows.
///
/// Rates are messages a second; null is unknown and drawn like a known idle line, but never written as 0.
///
/// @param noProducers what to say where there are none; so `noGroups`
public record RailwayPlan(
        List<Producer> producers, List<Platform> platforms, List<Group> groups, String noProducers, String noGroups) {
    /// Below this, in messages a second, nothing flows.
    public static final double RATE_MIN = 0.05;

    public static final RailwayPlan EMPTY = new RailwayPlan(List.of(), List.of(), List.of(), "", "");

    /// @param line what stands below the name, such as `2 connections · Go 1.3.2`
    /// @param flow what stands above its line, such as `620 / s`
    /// @param partitions how much goes to each; none of it to those that are not named
    /// @param rejected what stands below its line, such as `10 rejected / s`; `""` if the schema rejects nothing
    public record Producer(String name, String line, String flow, Map<Integer, Double> partitions, String rejected) {
        /// Whether anything comes from it now.
        boolean flows() {
            return partitions.values().stream().anyMatch(rate -> rate >= RATE_MIN);
        }
    }

    /// @param node where its leader is, such as `★ node 2`
    /// @param copies such as `3 copies`; `sound` is false when one is missing
    /// @param ticks where each group stands, in the order of [RailwayPlan#groups]
    public record Platform(
            int partition,
            String node,
            String copies,
            boolean sound,
            @Nullable Long firstSequence,
            @Nullable Long lastSequence,
            List<Tick> ticks) {
        public Platform {
            ticks = List.copyOf(ticks);
        }

        /// The first sequence of an empty partition is that of its next message, or 0 if it never had one.
        public boolean isEmpty() {
            return firstSequence != null && lastSequence != null && (firstSequence > lastSequence || lastSequence == 0);
        }
    }

    /// The place of a group on a platform: everything at or below `settled` is done, up to `delivered` is in hand.
    ///
    /// @param perSecond messages delivered from here
    public record Tick(
            int group,
            long settled,
            long delivered,
            @Nullable Double perSecond) {}

    /// @param members such as `3 members`
    /// @param headline such as `lag 42`
    /// @param line such as `oldest 0.1 s · steady`
    /// @param warned whether it needs someone to look
    /// @param protocols such as `MQTT, AMQP`; left out where the headline needs the space
    /// @param livePerSecond what a subscriber without a group receives; 0 for a group, whose ticks have its rates
    public record Group(
            String name,
            String members,
            String headline,
            String line,
            boolean warned,
            String protocols,
            double livePerSecond) {
        public Group(String name, String members, String headline, String line, boolean warned, String protocols) {
            this(name, members, headline, line, warned, protocols, 0);
        }

        /// A group whose members all use NATS.
        public Group(String name, String members, String headline, String line, boolean warned) {
            this(name, members, headline, line, warned, "");
        }
    }

    public RailwayPlan {
        producers = List.copyOf(producers);
        platforms = List.copyOf(platforms);
        groups = List.copyOf(groups);
    }
}
