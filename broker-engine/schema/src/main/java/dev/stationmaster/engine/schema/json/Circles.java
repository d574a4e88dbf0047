package dev.stationmaster.engine.schema.json;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.json.Library.Spot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/// Schemas that lead to themselves for one and the same value: nobody can tell whether a message fits them, and clients
/// end in trying. Those that lead to themselves one step deeper in a message are fine.
final class Circles {
    private record Step(Shape shape, Iterator<Shape> next) {}

    private Circles() {}

    static void refuse(Map<Shape, Spot> shapes) throws SchemaFault {
        Map<Shape, Boolean> isOpen = new HashMap<>();
        for (Shape start : shapes.keySet()) {
            Deque<Step> way = new ArrayDeque<>();
            enter(start, isOpen, way);
            while (!way.isEmpty()) {
                Step step = way.getLast();
                if (!step.next().hasNext()) {
                    isOpen.put(step.shape(), false);
                    way.removeLast();
                    continue;
                }
                Shape next = step.next().next();
                if (isOpen.getOrDefault(next, false)) {
                    throw shapes.getOrDefault(next, shapes.get(start))
                            .fault("circular $ref causes infinite recursion"
                                    + (next.pointer.isEmpty() ? "" : ": #" + next.pointer));
                }
                enter(next, isOpen, way);
            }
        }
    }

    private static void enter(Shape shape, Map<Shape, Boolean> isOpen, Deque<Step> way) {
        if (isOpen.putIfAbsent(shape, true) == null) {
            way.addLast(new Step(shape, shape.sameValue().iterator()));
        }
    }
}
