package dev.stationmaster.engine.bench;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// One connection of a [Client], for one measurement on the stream of [Streams].
interface Driver extends AutoCloseable {
    /// Publishes and returns when all are acknowledged as stored.
    ///
    /// @param window how many may be without an answer
    /// @param acknowledged counts while it runs
    void publish(int size, int count, int window, AtomicLong acknowledged) throws Exception;

    /// Returns the median microseconds from a publish to its acknowledgement.
    double publishOneAtATime(int size, int count) throws Exception;

    /// Pulls so many messages, long-polling with large batches.
    ///
    /// @param acknowledges each message; the consumer asks for it or for nothing
    /// @param taken counts while it runs
    void consume(String consumer, int count, boolean acknowledges, AtomicLong taken) throws Exception;

    /// Empty if the client runs in this JVM.
    default Optional<ProcessHandle> process() {
        return Optional.empty();
    }
}
