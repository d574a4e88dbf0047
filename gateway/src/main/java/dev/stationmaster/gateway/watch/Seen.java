package dev.stationmaster.gateway.watch;

import dev.stationmaster.engine.contract.StationsReply;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The cluster as far as its changes have been told; kept in a file, so that a gateway that starts tells what changed
/// while there was none. Immutable.
///
/// @param lastEvent number of the newest event when this was written
/// @param awaySince by node, 0 for one that was not told to be away
/// @param leads by Raft group
/// @param groups names of consumer groups by station
record Seen(
        long lastEvent,
        Map<Integer, Long> awaySince,
        Map<String, Lead> leads,
        Map<String, StationsReply.Station> stations,
        Map<String, Set<String>> groups,
        Reported health) {
    static final Seen NOTHING = new Seen(0, Map.of(), Map.of(), Map.of(), Map.of(), Reported.NOTHING);

    /// Who leads a Raft group.
    ///
    /// @param leader the last that there was
    /// @param lostSince since when it has none, else 0
    /// @param majority whether most of its replicas are in sync, as far as was told
    record Lead(int leader, long term, long lostSince, boolean majority) {}

    /// What has been reported of the health of nodes.
    ///
    /// @param degradedSince by node, only for degraded ones
    /// @param lostMessages totals by Raft group, and what identifies the other losses that were reported
    record Reported(Map<Integer, Long> degradedSince, Map<String, Long> lostMessages) {
        static final Reported NOTHING = new Reported(Map.of(), Map.of());

        Reported {
            degradedSince = Map.copyOf(degradedSince);
            lostMessages = Map.copyOf(lostMessages);
        }

        /// A node reports a recreation until it stops; its time tells it from an earlier one.
        boolean isNewLoss(ClusterReply.Recreation recreation) {
            return recreation.count() > 0 && !lostMessages.containsKey(key(recreation));
        }

        static String key(ClusterReply.Recreation recreation) {
            return recreation.group() + " recreated at " + recreation.atMillis();
        }
    }

    Seen {
        // The file of an earlier release lacks it.
        health = Objects.requireNonNullElse(health, Reported.NOTHING);
        awaySince = Map.copyOf(awaySince);
        leads = Map.copyOf(leads);
        stations = Map.copyOf(stations);
        groups = Map.copyOf(groups);
    }

    Seen withLastEvent(long number) {
        return new Seen(number, awaySince, leads, stations, groups, health);
    }
}
