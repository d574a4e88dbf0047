package dev.stationmaster.engine;

import java.nio.file.Path;

/// The part of a volume that is kept for acknowledgements, deletes, purges and checkpoints: once it is touched, the
/// node stores no more messages.
///
/// The volume is asked through a directory on it: a `FileStore` needs the table of mounts, which a chroot lacks.
public final class DiskReserve {
    private static final long BYTES_MAX = 1L << 30;

    private DiskReserve() {}

    /// A twentieth of the volume, but no more than 1 GiB; 0 where its size cannot be had.
    public static long bytes(Path directory) {
        return Math.min(directory.toFile().getTotalSpace() / 20, BYTES_MAX);
    }

    public static boolean isTouched(Path directory) {
        return directory.toFile().getUsableSpace() < bytes(directory);
    }

    /// The free space above the reserve; [Long#MAX_VALUE] where the size of the volume is unknown.
    public static long freeBytes(Path directory) {
        long reserve = bytes(directory);
        return reserve == 0 ? Long.MAX_VALUE : Math.max(0, directory.toFile().getUsableSpace() - reserve);
    }
}
