/// Reads the logs of a cluster's processes as one sequence. No JavaFX; all calls block.
@NullMarked
package dev.stationmaster.desktop.logs;

import org.jspecify.annotations.NullMarked;
