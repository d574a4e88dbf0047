/// The gRPC API `stationmaster.v1` on a `StationClient`; docs/grpc.md describes it.
@NullMarked
package dev.stationmaster.engine.grpc;

import org.jspecify.annotations.NullMarked;
