/// Reads the log files that the supervisor writes for the nodes and the gateway.
@NullMarked
package dev.stationmaster.gateway.logs;

import org.jspecify.annotations.NullMarked;
