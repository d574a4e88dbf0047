package dev.stationmaster.gateway.contract;

import java.util.List;

/// What a list or tree of topics leaves out.
///
/// @param loading whether the gateway is still reading the topics; ask again for the rest
/// @param truncated whether there are more topics than fit into the gateway's memory
/// @param missing partitions whose leader did not respond, and [#RETAINED]
public record TopicCoverage(boolean loading, boolean truncated, List<String> missing) {
    public static final String RETAINED = "retained messages";
    public static final TopicCoverage COMPLETE = new TopicCoverage(false, false, List.of());
}
