/// Restores the stations and streams of a cluster backup at the gateway's request.
@NullMarked
package dev.stationmaster.engine.backup;

import org.jspecify.annotations.NullMarked;
