/// Messages that console and command line make up themselves: filled templates, and the traffic of a shop that does not
/// exist.
@NullMarked
package dev.stationmaster.desktop.traffic;

import org.jspecify.annotations.NullMarked;
