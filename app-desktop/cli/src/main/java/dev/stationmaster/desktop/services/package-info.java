/// Assigns the listed problems, flows, connections and failures to services and consumer groups. It finds no problem
/// itself. Any thread; only [ServiceQueries] blocks.
@NullMarked
package dev.stationmaster.desktop.services;

import org.jspecify.annotations.NullMarked;
