/// Changing the number of nodes, rebalancing, and the progress of both.
@NullMarked
package dev.stationmaster.desktop.feature.scale;

import org.jspecify.annotations.NullMarked;
