package dev.stationmaster.engine.contract;

/// The size of a cluster and the progress of a change of it. While nothing changes, `from` equals `to`.
///
/// @param phase [#STABLE], or `draining`, `connecting`, `adding-nodes`, `opening-groups`, `adding-replicas`,
///     `removing-replicas`, `cleaning-up`, `removing-nodes` or `disconnecting`
/// @param step number of the phase within this change, from 1; 0 when stable
/// @param steps number of phases of this change; 0 when stable
/// @param remaining streams, Raft groups or nodes that the phase still waits for; -1 if unknown
/// @param detail what the phase waits for, as a sentence; `""` if nothing
/// @param votingNodes voters of the meta group; 2 and 4 are temporary states. 0 if unknown.
public record ScaleStatus(
        int from,
        int to,
        String phase,
        int step,
        int steps,
        int remaining,
        String detail,
        int votingNodes,
        boolean cancelable) {
    public static final String STABLE = "stable";
}
