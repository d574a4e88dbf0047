/// Failure drills: a fault on one node of the local cluster, under a checked workload, and its report.
@NullMarked
package dev.stationmaster.desktop.drill;

import org.jspecify.annotations.NullMarked;
