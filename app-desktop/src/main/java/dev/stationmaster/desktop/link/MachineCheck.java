package dev.stationmaster.desktop.link;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// What this computer has for a cluster. Immutable.
///
/// @param memoryBytes all that it has, used or not
public record MachineCheck(Folder folder, long diskFreeBytes, long diskBytes, long memoryBytes) {
    private static final long DISK_FREE_BYTES_MIN = 1_000_000_000;
    private static final Pattern NETWORK = Pattern.compile("(?i)nfs\\d?|cifs|smb.*|afpfs|webdav|fuse\\.(sshfs|rclone)");
    private static final Pattern SYNCED =
            Pattern.compile("^\\\\\\\\|[/\\\\](Dropbox|OneDrive|Google Drive|CloudStorage|Mobile Documents)\\b");

    /// How the folder of the data was found.
    public enum Folder {
        FINE,
        NOT_WRITABLE,
        /// On the network or copied to a cloud, where locks and flushes cannot be trusted.
        SHARED,
        NEARLY_FULL
    }

    /// Makes nothing: of a folder that is not there yet, the nearest one above it counts.
    static MachineCheck of(Path data) {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        Path nearest = data.toAbsolutePath();
        for (Path above = nearest.getParent(); above != null && !Files.exists(nearest); above = above.getParent()) {
            nearest = above;
        }
        try {
            FileStore disk = Files.getFileStore(nearest);
            return new MachineCheck(folder(nearest, disk), disk.getUsableSpace(), disk.getTotalSpace(), memory);
        } catch (IOException unreachable) {
            return new MachineCheck(Folder.NOT_WRITABLE, 0, 0, memory);
        }
    }

    private static Folder folder(Path folder, FileStore disk) throws IOException {
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            return Folder.NOT_WRITABLE;
        }
        if (NETWORK.matcher(disk.type()).matches()
                || SYNCED.matcher(folder.toString()).find()) {
            return Folder.SHARED;
        }
        return disk.getUsableSpace() < DISK_FREE_BYTES_MIN ? Folder.NEARLY_FULL : Folder.FINE;
    }
}
