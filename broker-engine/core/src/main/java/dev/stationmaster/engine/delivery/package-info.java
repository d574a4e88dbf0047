/// A consumer's active side on its group's leader: waiting pulls, pushes, acknowledgements, redelivery, progress.
/// Everything here is confined to the group loop and reads the partition only through its view; changes travel as
/// commands (architecture.md#consumers).
@NullMarked
package dev.stationmaster.engine.delivery;

import org.jspecify.annotations.NullMarked;
