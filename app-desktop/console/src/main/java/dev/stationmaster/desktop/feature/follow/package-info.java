/// The way of one ID through all stations.
@NullMarked
package dev.stationmaster.desktop.feature.follow;

import org.jspecify.annotations.NullMarked;
