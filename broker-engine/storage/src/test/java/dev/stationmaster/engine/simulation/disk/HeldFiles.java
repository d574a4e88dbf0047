package dev.stationmaster.engine.simulation.disk;

import java.nio.file.Path;

/// Makes the files of a mounted [SimulatedDisk] undeletable, as on Windows while another program has them open.
public final class HeldFiles {
    private HeldFiles() {}

    public static void setHeld(Path mount, boolean held) {
        ((MemoryProvider) mount.getFileSystem().provider()).refusesDeletes = held;
    }

    /// As a program that shares no access: the files cannot be opened.
    public static void setExclusive(Path mount, boolean exclusive) {
        ((MemoryProvider) mount.getFileSystem().provider()).refusesOpening = exclusive;
    }
}
