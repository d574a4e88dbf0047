package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.ingest.PendingAcks;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStores;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;

/// What the clients' side and the streams' side of a node both build on.
///
/// @param metadata opens the metadata database
/// @param timer ends before anything is closed; what is scheduled later is dropped
record NodeParts(
        ClientTerms terms,
        SwitchBoard board,
        ScheduledExecutorService timer,
        LeafPart leafs,
        NodeMetrics metrics,
        PendingAcks acks,
        Function<MetadataConfig, MetadataStores> metadata) {}
