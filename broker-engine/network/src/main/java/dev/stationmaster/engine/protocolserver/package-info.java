/// The contract between the node and its MQTT, AMQP and gRPC servers.
@NullMarked
package dev.stationmaster.engine.protocolserver;

import org.jspecify.annotations.NullMarked;
