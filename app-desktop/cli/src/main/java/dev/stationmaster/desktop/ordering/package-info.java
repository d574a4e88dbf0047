/// Reads order keys and delivery settings with the brokers' own parsers, so that screens offer what a group accepts.
/// Pure; any thread.
@NullMarked
package dev.stationmaster.desktop.ordering;

import org.jspecify.annotations.NullMarked;
