package dev.stationmaster.engine.replication.ratis;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Raises a node's election timeouts when its disk stores a vote too slowly for any election to finish. Ratis reads
/// them when a replica opens, so the replica is reopened. They last until the node stops. Thread-safe.
final class ElectionBackoff {
    private static final int SLOW_VOTES_MAX = 3;
    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(10);

    private Duration minimum = Duration.ZERO;

    /// The lowest election timeout that suits the disk.
    synchronized Duration minimum() {
        return minimum;
    }

    private synchronized Duration raise(Duration voteTime) {
        Duration wanted = Collections.min(List.of(voteTime.multipliedBy(4), TIMEOUT_MAX));
        minimum = Collections.max(List.of(minimum, wanted));
        return minimum;
    }

    /// Counts the slow votes of one open replica since it last had a leader.
    final class Votes {
        private final Duration timeout;
        private final Consumer<String> reopen;
        private final AtomicInteger slowVotes = new AtomicInteger();

        /// @param timeout the replica's minimum election timeout
        Votes(Duration timeout, Consumer<String> reopen) {
            this.timeout = timeout;
            this.reopen = reopen;
        }

        void onStored(Duration time) {
            if (time.compareTo(timeout) < 0 || timeout.compareTo(TIMEOUT_MAX) >= 0) {
                slowVotes.set(0);
            } else if (slowVotes.incrementAndGet() == SLOW_VOTES_MAX) {
                reopen.accept("storing a vote takes " + time.toMillis() + " ms, so the election timeout is raised from "
                        + timeout.toMillis() + " to " + raise(time).toMillis() + " ms");
            }
        }

        void onEntryCommitted() {
            slowVotes.set(0);
        }
    }
}
