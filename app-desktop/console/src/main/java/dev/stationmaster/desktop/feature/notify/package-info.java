/// Who is told elsewhere of what needs somebody: a dialog that several screens open.
@NullMarked
package dev.stationmaster.desktop.feature.notify;

import org.jspecify.annotations.NullMarked;
