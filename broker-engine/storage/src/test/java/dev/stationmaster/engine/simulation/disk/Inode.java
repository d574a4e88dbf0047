package dev.stationmaster.engine.simulation.disk;

import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.random.RandomGenerator;

/// A file or directory of a [SimulatedDisk]: its current content, and the content as of its last fsync.
sealed interface Inode extends BasicFileAttributes permits FileInode, DirectoryInode {
    /// Makes the current content durable.
    void fsync();

    /// Keeps a random part of the changes since the last fsync.
    ///
    /// @return whether any change was lost
    boolean losePower(RandomGenerator random);

    @Override
    default boolean isRegularFile() {
        return this instanceof FileInode;
    }

    @Override
    default boolean isDirectory() {
        return this instanceof DirectoryInode;
    }

    @Override
    default boolean isSymbolicLink() {
        return false;
    }

    @Override
    default boolean isOther() {
        return false;
    }

    @Override
    default Object fileKey() {
        return this;
    }

    @Override
    default FileTime lastModifiedTime() {
        return FileTime.fromMillis(0);
    }

    @Override
    default FileTime lastAccessTime() {
        return lastModifiedTime();
    }

    @Override
    default FileTime creationTime() {
        return lastModifiedTime();
    }
}
