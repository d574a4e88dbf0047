/// The card of the Cluster screen that lists the problems that need attention. Confined to the FX thread.
@NullMarked
package dev.stationmaster.desktop.feature.attention;

import org.jspecify.annotations.NullMarked;
