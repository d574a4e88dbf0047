package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.partition.ReplicaUsage;
import dev.stationmaster.engine.protocol.ServerInfo;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// The statistics that `/varz` and `/jsz` report for one account or for the node.
///
/// @param usage empty when unknown; its fields are then omitted
/// @param haAssets replicated Raft groups
record JetStreamStats(Optional<ReplicaUsage> usage, int accounts, long haAssets, long apiCalls, long apiErrors) {
    static final JetStreamStats NONE = new JetStreamStats(Optional.of(ReplicaUsage.NONE), 0, 0, 0, 0);

    static JetStreamStats measure(AccountStreams account, Duration timeout) {
        LocalUsage.Totals totals = account.usage().measure(timeout);
        return new JetStreamStats(
                totals.replicas(),
                1,
                totals.replicatedGroups(),
                account.calls().getAsLong(),
                account.refusals().getAsLong() + totals.leaderErrors());
    }

    JetStreamStats plus(JetStreamStats other) {
        return new JetStreamStats(
                usage.flatMap(own -> other.usage.map(own::plus)),
                accounts + other.accounts,
                haAssets + other.haAssets,
                apiCalls + other.apiCalls,
                apiErrors + other.apiErrors);
    }

    ObjectNode writeTo(ObjectNode json) {
        usage.ifPresent(used -> json.put("memory", used.memoryBytes())
                .put("storage", used.fileBytes())
                .put("reserved_memory", used.reservedMemoryBytes())
                .put("reserved_storage", used.reservedFileBytes()));
        json.put("accounts", accounts).put("ha_assets", haAssets);
        json.putObject("api")
                .put("level", ServerInfo.API_LEVEL)
                .put("total", apiCalls)
                .put("errors", apiErrors);
        return json;
    }
}
