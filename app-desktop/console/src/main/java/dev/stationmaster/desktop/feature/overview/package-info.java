/// The home screen: the system map, below the problems that need attention.
@NullMarked
package dev.stationmaster.desktop.feature.overview;

import org.jspecify.annotations.NullMarked;
