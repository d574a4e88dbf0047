/// The system map: selects, folds, lays out and draws services, exchanges and stations. Layout runs in background
/// tasks; everything else is confined to the FX thread.
@NullMarked
package dev.stationmaster.desktop.map;

import org.jspecify.annotations.NullMarked;
