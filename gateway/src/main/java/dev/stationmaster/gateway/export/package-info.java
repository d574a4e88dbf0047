/// The metrics of the cluster, served on port 7777 and optionally pushed over OTLP. Our own metrics are Micrometer
/// meters; only the names of the Memphis.dev exporter are written by hand.
@NullMarked
package dev.stationmaster.gateway.export;

import org.jspecify.annotations.NullMarked;
