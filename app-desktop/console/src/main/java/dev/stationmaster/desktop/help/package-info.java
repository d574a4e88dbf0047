/// The manual inside the console: its pages, which the build copies from `docs`, and their rendering. The views are
/// confined to the FX thread.
@NullMarked
package dev.stationmaster.desktop.help;

import org.jspecify.annotations.NullMarked;
