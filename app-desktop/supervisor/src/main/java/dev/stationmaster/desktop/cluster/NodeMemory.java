package dev.stationmaster.desktop.cluster;

import com.sun.management.OperatingSystemMXBean;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Sizes;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The maximum heap of one node: `--node-memory`, which the cluster keeps in `memory.json`, or a share of the
/// machine's memory. Confined to the supervisor's loop.
final class NodeMemory {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMemory.class);
    private static final String AUTO = "auto";
    private static final long MEBIBYTES_MIN = 256;
    private static final long DEFAULT_MEBIBYTES_MIN = 384;
    private static final long DEFAULT_MEBIBYTES_MAX = 2048;

    /// @param nodeMebibytes 0 for the default
    record Kept(long nodeMebibytes) {}

    private final String node;
    private final long machineMebibytes;
    private long configuredMebibytes;
    private long mebibytes;

    NodeMemory(String node, long mebibytes, long machineMebibytes) {
        this.node = node;
        this.configuredMebibytes = mebibytes;
        this.mebibytes = mebibytes;
        this.machineMebibytes = machineMebibytes;
    }

    /// Of the machine, or of the container that this process runs in.
    static long machineMebibytes() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize() >> 20;
    }

    /// @return 0 for `auto`
    /// @throws ClusterException when it is not a size that a node can have here
    static long parse(String size, long machineMebibytes) {
        if (size.equals(AUTO)) {
            return 0;
        }
        long mebibytes;
        try {
            mebibytes = Sizes.parseBinary(size) >> 20;
        } catch (InvalidInputException e) {
            throw ClusterException.wrongUsage(
                    "--node-memory must be a size such as 512m or 2g, or auto. " + e.getMessage());
        }
        if (mebibytes < MEBIBYTES_MIN || mebibytes > machineMebibytes) {
            throw ClusterException.wrongUsage("--node-memory must be between " + MEBIBYTES_MIN + "m and "
                    + machineMebibytes + "m (the memory of this machine), got " + size);
        }
        return mebibytes;
    }

    /// The heap of each node; a size that is given is kept for later starts. By default all nodes together get a
    /// quarter of the machine's memory.
    static long chooseMebibytes(DataDirectory data, Optional<String> given, int nodes, long machineMebibytes) {
        given.ifPresent(size -> JsonFile.write(data.memoryFile(), new Kept(parse(size, machineMebibytes))));
        return JsonFile.readIfWhole(data.memoryFile(), Kept.class)
                .map(Kept::nodeMebibytes)
                .filter(kept -> kept >= MEBIBYTES_MIN)
                .orElse(Math.clamp(machineMebibytes / 4 / nodes, DEFAULT_MEBIBYTES_MIN, DEFAULT_MEBIBYTES_MAX));
    }

    /// Applies a stored size that has changed since the node last started.
    void reload(DataDirectory data, int nodes) {
        long stored = chooseMebibytes(data, Optional.empty(), nodes, machineMebibytes);
        if (stored != configuredMebibytes) {
            configuredMebibytes = stored;
            mebibytes = stored;
        }
    }

    long mebibytes() {
        return mebibytes;
    }

    /// The node ran out of heap, which admission prevents unless its data was stored under a larger limit or none.
    /// It has to start for that data to be read or deleted, so its heap is doubled until the supervisor ends.
    ///
    /// @return false when the machine has no more
    boolean tryGrow() {
        long larger = Math.min(2 * mebibytes, machineMebibytes * 3 / 4);
        if (larger <= mebibytes) {
            LOG.error(
                    "{} ran out of memory with {} MiB of heap; this machine has {} MiB",
                    node,
                    mebibytes,
                    machineMebibytes);
            return false;
        }
        LOG.warn(
                "{} ran out of memory with {} MiB of heap; restarting with {} MiB. Purge or delete streams, or"
                        + " keep this size with `up --node-memory {}m`",
                node,
                mebibytes,
                larger,
                larger);
        mebibytes = larger;
        return true;
    }
}
