/// Hides the values of chosen fields in payloads and headers before the console shows them.
@NullMarked
package dev.stationmaster.desktop.masking;

import org.jspecify.annotations.NullMarked;
