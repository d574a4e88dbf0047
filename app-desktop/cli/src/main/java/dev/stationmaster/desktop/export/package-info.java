/// Writes messages of a station to files, for console and command line.
@NullMarked
package dev.stationmaster.desktop.export;

import org.jspecify.annotations.NullMarked;
