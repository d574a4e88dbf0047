package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.stream.RemovalObserver;
import dev.stationmaster.engine.stream.StreamState;
import dev.stationmaster.engine.stream.SubjectFilter;
import java.util.function.ToLongFunction;

/// Reports a stream's removals to its [StreamTap] as well as to its ledgers.
record TappedRemovals(StreamState stream, RemovalObserver ledgers, StreamTap tap) implements RemovalObserver {
    @Override
    public void beforeRemoval(long sequence, String subject, RemovalCause cause) {
        ledgers.beforeRemoval(sequence, subject, cause);
        if (cause != RemovalCause.CONSUMED) {
            tap.onDiscarded(sequence, sequence);
        }
    }

    @Override
    public void beforeRemovalThrough(long sequence, ToLongFunction<SubjectFilter> matching, RemovalCause cause) {
        ledgers.beforeRemovalThrough(sequence, matching, cause);
        if (cause != RemovalCause.CONSUMED && sequence >= stream.firstSequence()) {
            tap.onDiscarded(stream.firstSequence(), sequence);
        }
    }
}
