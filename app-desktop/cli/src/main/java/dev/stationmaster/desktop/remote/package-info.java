/// The clusters that the console can open, and the passwords and certificates of remote ones.
@NullMarked
package dev.stationmaster.desktop.remote;

import org.jspecify.annotations.NullMarked;
