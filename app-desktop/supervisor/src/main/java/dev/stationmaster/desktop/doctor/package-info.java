/// Checks a cluster for common problems, and builds the diagnostics bundle. No JavaFX; all calls block.
@NullMarked
package dev.stationmaster.desktop.doctor;

import org.jspecify.annotations.NullMarked;
