package dev.stationmaster.gateway.http;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Bounds of one listener. What belongs to one listener is never used up by callers of another.
///
/// Logins at work are as many as connections may be, those of one address as many as strangers; further ones get
/// 503. Who leaves before his login is done holds its place until then.
///
/// @param bodyBytesMax largest body, after unpacking, where the route has no limit of its own; asked for each
///     request, since it follows the brokers' limit
/// @param lineBytesMax request line
/// @param headerBytesMax headers together
/// @param strangersMax connections whose caller has not yet proved who he is; one more, and the oldest is
///     closed
/// @param strangersPerAddressMax the same for each address
/// @param connectionsMax open connections of all kinds; further ones are closed at once
/// @param requestsMax requests at work at one time, logins apart; further ones get 503
/// @param heldBodyBytesMax bytes of bodies held at one time over all connections; further ones get 503.
///     [RequestMemory] bounds those of all listeners together
public record Limits(
        LongSupplier bodyBytesMax,
        int lineBytesMax,
        int headerBytesMax,
        int strangersMax,
        int strangersPerAddressMax,
        int connectionsMax,
        int requestsMax,
        long heldBodyBytesMax,
        Times times) {

    /// How long things may take.
    ///
    /// @param head for the head of a request, from its first byte or, for the first request, from the connect
    /// @param body for a body to come, and once more for every MiB of it
    /// @param idle for a connection between two requests
    /// @param reader for a caller who reads nothing of what we send
    /// @param answer until an answer begins; then 504
    /// @param linger after a refusal, for the caller to read it
    public record Times(
            Duration head, Duration body, Duration idle, Duration reader, Duration answer, Duration linger) {
        public static final Times DEFAULT = new Times(
                Duration.ofSeconds(10),
                Duration.ofSeconds(30),
                Duration.ofSeconds(75),
                Duration.ofSeconds(60),
                Duration.ofSeconds(120),
                Duration.ofSeconds(2));
    }

    /// Defaults with a fixed body limit, for a site that takes small bodies alone.
    public static Limits ofBody(long bodyBytesMax) {
        return of(() -> bodyBytesMax, 64);
    }

    /// Defaults with a body limit that is asked for each request.
    ///
    /// @param heapPart bodies may hold one such part of the heap: 4 for a quarter
    public static Limits of(LongSupplier bodyBytesMax, int heapPart) {
        long held = Runtime.getRuntime().maxMemory() / heapPart;
        return new Limits(bodyBytesMax, 16 * 1024, 16 * 1024, 256, 64, 4096, 512, held, Times.DEFAULT);
    }

    /// The same with room for so many connections.
    public Limits connections(int max) {
        return new Limits(
                bodyBytesMax,
                lineBytesMax,
                headerBytesMax,
                strangersMax,
                strangersPerAddressMax,
                max,
                requestsMax,
                heldBodyBytesMax,
                times);
    }
}
