package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;

/// Gets erased messages out of the group's log. Log retention deletes only whole files, and never the newest, so the
/// leader rolls the log: it proposes as much padding as ends the newest file on every replica. The padding is the
/// payload of `Tick` commands, which apply ignores. Confined to the group loop.
final class LogErasure {
    private static final int PADDING_BYTES_MAX = 256 * 1024;
    private static final long SPARE_DISK_BYTES_MIN = 8L << 20;

    private final GroupScope scope;

    /// Erasures so far, and how many of them came before a completed roll.
    private long requested;

    private long completed;
    private boolean rolling;

    LogErasure(GroupScope scope) {
        this.scope = scope;
    }

    void request() {
        requested++;
    }

    boolean isPending() {
        return completed < requested;
    }

    /// Rolls the log if that is pending. A roll that fails stays pending.
    void run() {
        if (rolling || !isPending()) {
            return;
        }
        if (scope.isLeader()) {
            if (scope.spareDiskBytes() >= SPARE_DISK_BYTES_MIN) {
                rolling = true;
                pad(scope.rollLog(), requested);
            }
        } else if (!scope.peers().isEmpty()) {
            // Either the leader rolls the log, or the term changes, which rolls it too.
            completed = requested;
        }
    }

    /// The last command is empty, so that an entry follows the padding.
    private void pad(int remainingBytes, long covered) {
        byte[] padding = new byte[Math.min(remainingBytes, PADDING_BYTES_MAX)];
        scope.propose(CommandCodec.header(new PartitionCommand.Tick()), padding, true, outcome -> {
            if (!(outcome instanceof Outcome.Done)) {
                rolling = false;
            } else if (remainingBytes > 0) {
                pad(remainingBytes - padding.length, covered);
            } else {
                rolling = false;
                completed = covered;
                scope.requestCheckpoint();
            }
        });
    }
}
