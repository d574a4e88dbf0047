/// The system map: which services publish and consume where, and how the broker routes between them.
@NullMarked
package dev.stationmaster.gateway.map;

import org.jspecify.annotations.NullMarked;
