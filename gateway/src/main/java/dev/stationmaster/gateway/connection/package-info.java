/// The client connections of all nodes: listing them with their rates, and closing one.
@NullMarked
package dev.stationmaster.gateway.connection;

import org.jspecify.annotations.NullMarked;
