package dev.stationmaster.engine.replication.ratis;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The group of Ratis's threads. Ratis closes a log without waiting for the leader's event thread, which then fails if
/// it was committing. That is part of a normal shutdown, and not reported as an uncaught exception.
final class RaftThreads extends ThreadGroup {
    static final RaftThreads GROUP = new RaftThreads();

    private static final Logger LOG = LoggerFactory.getLogger(RaftThreads.class);

    private RaftThreads() {
        super("raft");
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        if (failure instanceof IllegalStateException
                && String.valueOf(failure.getMessage()).endsWith("Log is expected to be opened but it is CLOSED")) {
            LOG.debug("Thread {} ended after its Raft log was closed", thread.getName(), failure);
        } else {
            super.uncaughtException(thread, failure);
        }
    }
}
