package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.GroupId;
import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prevents two hangs of Ratis 3.3 while it closes a division. Ratis has no API for either step. Thread-safe.
final class DivisionShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(DivisionShutdown.class);

    private final GroupId group;
    private final RaftServer.Division division;

    DivisionShutdown(GroupId group, RaftServer.Division division) {
        this.group = group;
        this.division = division;
    }

    /// Ends the thread that evicts cached entries, and waits for it. Ratis joins that thread while it holds the log's
    /// lock, for which the thread may be waiting after a change of leader.
    void stopCacheEviction() {
        try {
            if (field(division.getRaftLog(), "cacheEviction") instanceof AwaitToRun running) {
                running.close();
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("[group {}] Closing the log while its cache eviction is still running: {}", group, e.toString());
        }
    }

    /// Lets the division close without applying its remaining committed entries. Ratis would wait for them forever if
    /// one failed meanwhile, as a configuration entry does on a full disk.
    @SuppressWarnings("unchecked")
    void stopApplying() {
        try {
            Object updater = ((Supplier<?>) field(field(division, "state"), "stateMachineUpdater")).get();
            ((AtomicReference<Long>) field(updater, "stopIndex")).set(RaftLog.INVALID_LOG_INDEX);
        } catch (ReflectiveOperationException | RuntimeException e) {
            LOG.warn("[group {}] Closing the log while it is still being applied: {}", group, e.toString());
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
