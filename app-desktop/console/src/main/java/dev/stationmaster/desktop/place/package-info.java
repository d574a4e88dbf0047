/// Where a user can be, with an address, and the way between places.
@NullMarked
package dev.stationmaster.desktop.place;

import org.jspecify.annotations.NullMarked;
