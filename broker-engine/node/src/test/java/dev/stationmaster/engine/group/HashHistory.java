package dev.stationmaster.engine.group;

import java.util.HashMap;
import java.util.Map;

/// The hashes that the replicas of one simulated group have reported, by index.
public final class HashHistory {
    private final Map<Long, HashReport> reports = new HashMap<>();

    /// Whether the replica's present report agrees with the previous one of any replica at the same index.
    public boolean agreesWith(SteppedReplica replica) {
        HashReport report = HashReport.read(replica.hashReport().toBytes());
        HashReport previous =
                reports.put(replica.asLogReplica().appliedPosition().index(), report);
        return previous == null || previous.compare(report) != HashReport.Comparison.DIFFERENT;
    }
}
