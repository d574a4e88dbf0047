/// The gRPC API `stationmaster.v1` on a `StationClient`, declared in `src/main/protobuf` and described in docs/grpc.md.
///
/// grpc-java runs with a direct executor, so a connection, its logins and its calls are confined to the connection's
/// event loop. `GrpcConnection` has one `GrpcLogin` for each set of credentials, and that has the `StationCall`s.
@NullMarked
package dev.stationmaster.engine.grpc;

import org.jspecify.annotations.NullMarked;
