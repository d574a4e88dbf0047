package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.contract.StationRequest;

/// The station that the first message and the snippets use. Calls block.
public final class FirstStation {
    public static final String NAME = "hello";

    private static final int REPLICAS = 3;

    private FirstStation() {}

    public static boolean exists(ConsoleLink link) {
        return link.stations().stations().stream().anyMatch(row -> row.name().equals(NAME));
    }

    /// Creates it with three replicas if the cluster has that many nodes, and with one otherwise.
    public static void createIfMissing(ConsoleLink link) {
        if (!exists(link)) {
            int replicas = link.briefCluster().nodes().size() >= REPLICAS ? REPLICAS : 1;
            link.createStation(new StationRequest(NAME, null, null, null, replicas, null, null, null, null, null));
        }
    }
}
