/// The Micrometer registry of a process, with its Prometheus and OTLP outputs. Shared by nodes and the gateway.
@NullMarked
package dev.stationmaster.engine.metrics.registry;

import org.jspecify.annotations.NullMarked;
