/// The client connections of all nodes in one list.
@NullMarked
package dev.stationmaster.desktop.feature.connections;

import org.jspecify.annotations.NullMarked;
