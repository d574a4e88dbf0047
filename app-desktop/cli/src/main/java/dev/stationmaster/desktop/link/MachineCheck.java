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

    /// Finds the volume of a folder; in a chroot there may be none.
    interface Mounts {
        FileStore of(Path folder) throws IOException;
    }

    /// Makes nothing: of a folder that is not there yet, the nearest one above it counts.
    static MachineCheck of(Path data) {
        return of(data, Files::getFileStore);
    }

    static MachineCheck of(Path data, Mounts mounts) {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        Path nearest = data.toAbsolutePath();
        for (Path above = nearest.getParent(); above != null && !Files.exists(nearest); above = above.getParent()) {
            nearest = above;
        }
        long free = nearest.toFile().getUsableSpace();
        return new MachineCheck(
                folder(nearest, free, mounts), free, nearest.toFile().getTotalSpace(), memory);
    }

    private static Folder folder(Path folder, long freeBytes, Mounts mounts) {
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            return Folder.NOT_WRITABLE;
        }
        if (isOnNetwork(folder, mounts) || SYNCED.matcher(folder.toString()).find()) {
            return Folder.SHARED;
        }
        return freeBytes < DISK_FREE_BYTES_MIN ? Folder.NEARLY_FULL : Folder.FINE;
    }

    private static boolean isOnNetwork(Path folder, Mounts mounts) {
        try {
            return NETWORK.matcher(mounts.of(folder).type()).matches();
        } catch (IOException _) {
            return false;
        }
    }
}
