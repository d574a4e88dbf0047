package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.DiskLimit;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.Sizes;
import java.util.List;

/// The memory and disk limit of each node, as stored in the data directory. A node reads them when it starts.
///
/// @param memory a heap size such as `2g`, or `auto`
/// @param disk a size such as `10GB`, or `none`
public record NodeLimits(String memory, String disk) {
    private static final String NONE = "none";
    private static final long DISK_BYTES_MIN = 1_000_000;

    /// @param size as the user wrote it
    record StoredDiskLimit(String size) {}

    public static NodeLimits read(DataDirectory data) {
        return new NodeLimits(
                JsonFile.readIfWhole(data.memoryFile(), NodeMemory.Kept.class)
                        .filter(kept -> kept.nodeMebibytes() > 0)
                        .map(kept -> kept.nodeMebibytes() + "m")
                        .orElse("auto"),
                JsonFile.readIfWhole(data.diskLimitFile(), StoredDiskLimit.class)
                        .map(StoredDiskLimit::size)
                        .orElse(NONE));
    }

    /// @throws ClusterException if a value is not valid; nothing is stored then
    public void write(DataDirectory data) {
        long mebibytes = NodeMemory.parse(memory, NodeMemory.machineMebibytes());
        parseDisk(disk);
        data.create();
        JsonFile.write(data.memoryFile(), new NodeMemory.Kept(mebibytes));
        writeDisk(data, disk);
    }

    static void writeDisk(DataDirectory data, String size) {
        JsonFile.write(data.diskLimitFile(), new StoredDiskLimit(size));
    }

    /// The JVM options that pass the stored disk limit to a node.
    static List<String> nodeOptions(DataDirectory data) {
        long bytes = parseDisk(read(data).disk());
        return bytes == 0 ? List.of() : List.of("-D" + DiskLimit.PROPERTY + "=" + bytes);
    }

    /// Returns 0 for `none`.
    static long parseDisk(String size) {
        if (size.equals(NONE)) {
            return 0;
        }
        long bytes;
        try {
            bytes = Sizes.parse(size);
        } catch (InvalidInputException e) {
            throw ClusterException.wrongUsage("--disk-limit must be a size such as 10GB, or none. " + e.getMessage());
        }
        if (bytes < DISK_BYTES_MIN) {
            throw ClusterException.wrongUsage("--disk-limit must be at least 1MB, got " + size);
        }
        return bytes;
    }
}
