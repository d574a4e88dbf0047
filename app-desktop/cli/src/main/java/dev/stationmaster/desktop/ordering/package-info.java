/// Reads order keys and delivery settings with the brokers' own parsers, so that screens offer what a group accepts.
/// Words a group's ordering and a message's trace for the console and the command line. Pure; any thread.
@NullMarked
package dev.stationmaster.desktop.ordering;

import org.jspecify.annotations.NullMarked;
