/// The logs screen: the merged logs of all processes.
@NullMarked
package dev.stationmaster.desktop.feature.logs;

import org.jspecify.annotations.NullMarked;
