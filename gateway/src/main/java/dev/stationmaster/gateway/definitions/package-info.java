/// Exports the definitions of stations, streams, buckets, object stores, AMQP topology, schemas and users, and makes a
/// cluster match them.
@NullMarked
package dev.stationmaster.gateway.definitions;

import org.jspecify.annotations.NullMarked;
