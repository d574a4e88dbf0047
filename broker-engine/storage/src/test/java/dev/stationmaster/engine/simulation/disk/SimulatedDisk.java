package dev.stationmaster.engine.simulation.disk;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// An in-memory disk behind `java.nio.file` that tracks what has been flushed: the bytes of each file and the entries
/// of each directory. It holds the files of one replica. Not thread-safe.
public final class SimulatedDisk {
    private static final String DIRECTORY = "replica";

    private final DirectoryInode root = new DirectoryInode();
    private MemoryProvider mounted;

    public SimulatedDisk() {
        root.link(DIRECTORY, new DirectoryInode());
        root.fsync();
    }

    /// Gives a new process access and returns the directory of the replica. `beforeWrite` runs before each change
    /// and each fsync, and prevents it by unmounting the disk.
    public Path mount(Runnable beforeWrite) {
        mounted = new MemoryProvider(root, beforeWrite);
        return mounted.getPath(URI.create("memory:/" + DIRECTORY));
    }

    /// Reports each read of the mounted process with its file.
    public void observeReads(Consumer<Path> observer) {
        mounted.beforeRead = observer;
    }

    /// The process dies: all its further operations fail. Unflushed changes stay in the page cache.
    public void unmount() {
        mounted.close();
    }

    /// Drops a random part of the unflushed changes.
    ///
    /// @return whether any was dropped
    public boolean losePower(RandomGenerator random) {
        return root.losePower(random);
    }

    /// Flips one flushed bit in a file whose name has this suffix.
    ///
    /// @return where, or null when there is no such file
    public String flipBit(String suffix, RandomGenerator random) {
        List<NamedFile> files = new ArrayList<>();
        collect(root.entries().getOrDefault(DIRECTORY, new DirectoryInode()), DIRECTORY, files);
        files.removeIf(file -> !file.path.endsWith(suffix) || file.inode.durableSize() == 0);
        if (files.isEmpty()) {
            return null;
        }
        NamedFile file = files.get(random.nextInt(files.size()));
        int offset = random.nextInt(file.inode.durableSize());
        file.inode.flipBit(offset, random.nextInt(8));
        return file.path + " at offset " + offset;
    }

    private record NamedFile(String path, FileInode inode) {}

    private static void collect(Inode inode, String path, List<NamedFile> files) {
        switch (inode) {
            case FileInode file -> files.add(new NamedFile(path, file));
            case DirectoryInode directory ->
                directory.entries().forEach((name, child) -> collect(child, path + "/" + name, files));
        }
    }
}
