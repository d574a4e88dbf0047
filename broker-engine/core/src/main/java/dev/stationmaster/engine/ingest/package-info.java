/// Where published messages enter a stream: finds it by subject, refuses what no stream here can take (headers that are
/// none, or that ask for what is not here) and what does not fit a schema that its station enforces, hands the message
/// to its group's origin, answers the publisher. Runs on the publishing client's event loop; may use `meta`,
/// `partition` and `deadletter`.
@NullMarked
package dev.stationmaster.engine.ingest;

import org.jspecify.annotations.NullMarked;
