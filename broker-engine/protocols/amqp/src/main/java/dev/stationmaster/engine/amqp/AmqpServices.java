package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.stationclient.ReplyInboxes;
import dev.stationmaster.engine.stationclient.StationClient;

/// What the AMQP connections of one node share. Thread-safe.
///
/// @param node a client with all rights
record AmqpServices(
        ProtocolContext context,
        StationClient node,
        Topology topology,
        TopologyStore store,
        MessageRouter router,
        ExchangeCounters counters,
        QueueLifecycle queues,
        QueueUsage usage,
        TransactionBudget transactions,
        ReplyInboxes replies) {}
