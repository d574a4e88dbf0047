package dev.stationmaster.desktop.compatibility;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// What happens to a cluster in [LifecycleTest].
enum LifecycleStep {
    SLEEP,
    RESTART,
    GROW,
    LOSE_NODE_1,
    REPLACE_NODE_1,
    BACKUP,
    /// Onto three nodes if the backup is of one, and the reverse. Later steps use the restored cluster.
    RESTORE,
    SHRINK;

    /// Every step once, in a random order that is possible for a cluster which starts with one node.
    static List<LifecycleStep> shuffled(Random random) {
        List<LifecycleStep> steps = new ArrayList<>(List.of(values()));
        steps.remove(REPLACE_NODE_1);
        do {
            Collections.shuffle(steps, random);
        } while (!isPossible(steps));
        steps.add(steps.indexOf(LOSE_NODE_1) + 1, REPLACE_NODE_1);
        return steps;
    }

    private static boolean isPossible(List<LifecycleStep> steps) {
        int nodes = 1;
        int nodesOfBackup = 0;
        for (LifecycleStep step : steps) {
            boolean isPossible = switch (step) {
                case SLEEP, RESTART, BACKUP -> true;
                case GROW -> nodes == 1;
                case LOSE_NODE_1, REPLACE_NODE_1, SHRINK -> nodes == 3;
                case RESTORE -> nodesOfBackup > 0;
            };
            if (!isPossible) {
                return false;
            }
            nodesOfBackup = step == BACKUP ? nodes : nodesOfBackup;
            nodes = step.nodesAfter(nodes, nodesOfBackup);
        }
        return true;
    }

    int nodesAfter(int nodes, int nodesOfBackup) {
        return switch (this) {
            case GROW -> 3;
            case SHRINK -> 1;
            case RESTORE -> nodesOfBackup == 1 ? 3 : 1;
            case SLEEP, RESTART, LOSE_NODE_1, REPLACE_NODE_1, BACKUP -> nodes;
        };
    }
}
