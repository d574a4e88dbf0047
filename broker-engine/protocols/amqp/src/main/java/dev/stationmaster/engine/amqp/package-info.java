/// AMQP 0-9-1 on a `StationClient`; docs/amqp.md has the mapping. Connections are confined to their event loop.
@NullMarked
package dev.stationmaster.engine.amqp;

import org.jspecify.annotations.NullMarked;
