/// Changes the number of nodes. The supervisor uses the client, the planner and the raise of replicas too.
@NullMarked
package dev.stationmaster.gateway.scaling;

import org.jspecify.annotations.NullMarked;
