/// Pages of stored messages, read on the leader of their stream without a consumer, a bounded piece in each turn of the
/// group loop. Confined to the group loop.
@NullMarked
package dev.stationmaster.engine.browse;

import org.jspecify.annotations.NullMarked;
