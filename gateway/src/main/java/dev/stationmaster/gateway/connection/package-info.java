/// The client connections of all nodes: listing open, refused and closed ones, and closing one.
@NullMarked
package dev.stationmaster.gateway.connection;

import org.jspecify.annotations.NullMarked;
