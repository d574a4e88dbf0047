package dev.stationmaster.gateway.contract;

import java.util.List;

/// Who accepts on the first client ports of a supervised cluster. They are node 1's, and pass to another node while it
/// is down.
///
/// @param node that holds them; 0 if none does
/// @param open the ports on which it accepts
/// @param closed the others, such as those that another program has taken
/// @param successors the other nodes that can take them over now, in the order in which they would
public record StandardPorts(int node, List<Integer> open, List<Integer> closed, List<Integer> successors) {

    public StandardPorts {
        open = List.copyOf(open);
        closed = List.copyOf(closed);
        successors = List.copyOf(successors);
    }
}
