/// What a data group replicates: streams with their consumers and files. Apply says what came of a command and what the
/// leader shall do about it. Confined to the group's loop.
@NullMarked
package dev.stationmaster.engine.partition;

import org.jspecify.annotations.NullMarked;
