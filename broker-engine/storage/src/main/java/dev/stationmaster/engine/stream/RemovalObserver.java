package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.message.RemovalCause;
import java.util.function.ToLongFunction;

/// Is notified of each removal while the stream still has the messages. It may read the stream, but not change it.
public interface RemovalObserver {
    RemovalObserver NONE = new RemovalObserver() {
        @Override
        public void beforeRemoval(long sequence, String subject, RemovalCause cause) {}

        @Override
        public void beforeRemovalThrough(long sequence, ToLongFunction<SubjectFilter> matching, RemovalCause cause) {}
    };

    void beforeRemoval(long sequence, String subject, RemovalCause cause);

    /// All messages up to the sequence are removed.
    ///
    /// @param matching counts those that a filter matches, by subject instead of by message
    void beforeRemovalThrough(long sequence, ToLongFunction<SubjectFilter> matching, RemovalCause cause);
}
