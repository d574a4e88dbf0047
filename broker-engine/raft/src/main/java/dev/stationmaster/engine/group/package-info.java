/// Runs a Raft group, whatever its state: one loop that applies entries to a
/// [dev.stationmaster.engine.group.GroupMachine],
/// checkpoints, the proposer, and the way to groups that other nodes lead. Knows no streams.
@NullMarked
package dev.stationmaster.engine.group;

import org.jspecify.annotations.NullMarked;
