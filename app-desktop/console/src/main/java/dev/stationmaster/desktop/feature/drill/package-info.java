/// The console's failure drills: the dialog that starts one, its live strip, and the saved reports.
@NullMarked
package dev.stationmaster.desktop.feature.drill;

import org.jspecify.annotations.NullMarked;
