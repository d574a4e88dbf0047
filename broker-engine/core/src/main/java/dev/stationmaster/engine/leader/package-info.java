/// What a node does for a group while it leads it: the groups' streams with their deliveries, what apply leaves to the
/// leader, and the answers to API calls that need a stream's content. Confined to the group loop.
@NullMarked
package dev.stationmaster.engine.leader;

import org.jspecify.annotations.NullMarked;
