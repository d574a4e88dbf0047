/// The counters and meters of a node. Every package may record; `monitor` reads them.
@NullMarked
package dev.stationmaster.engine.metrics;

import org.jspecify.annotations.NullMarked;
