package dev.stationmaster.engine.storage;

import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.Path;

/// Finds what the engine may delete in the directory of a node.
public final class GroupDirectories {
    private GroupDirectories() {}

    /// The directory of a group's streams and checkpoint, which need not exist.
    ///
    /// @throws StorageException if the node's directory is not ours
    public static OwnedDirectory of(Path nodeDirectory, String group) {
        return node(nodeDirectory).resolve("streams").resolve(group);
    }

    /// @throws StorageException if the directory is not ours
    public static OwnedDirectory node(Path nodeDirectory) {
        try {
            return OwnedDirectory.claim(nodeDirectory, DirectoryKind.NODE);
        } catch (IOException e) {
            throw new StorageException("cannot use the directory of the node", nodeDirectory, 0, e);
        }
    }
}
