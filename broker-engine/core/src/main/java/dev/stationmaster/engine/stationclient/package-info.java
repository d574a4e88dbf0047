/// An SDK inside the node, on which MQTT, AMQP and gRPC are built: start at `StationClient`. It never blocks, knows no
/// sockets and stores nothing outside of streams.
@NullMarked
package dev.stationmaster.engine.stationclient;

import org.jspecify.annotations.NullMarked;
