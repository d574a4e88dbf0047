/// Changes the number of nodes of a running cluster (architecture.md#scaling).
@NullMarked
package dev.stationmaster.engine.scaling;

import org.jspecify.annotations.NullMarked;
