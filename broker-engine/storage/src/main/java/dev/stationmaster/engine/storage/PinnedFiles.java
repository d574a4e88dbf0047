package dev.stationmaster.engine.storage;

import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The files of a group as of a checkpoint, kept as hard links in `GROUP.pinned/NAME` while another replica copies
/// them. The group goes on appending and deleting: files only grow, so the pinned lengths stay valid. Immutable.
public final class PinnedFiles {
    private static final String SUFFIX = ".pinned";

    private final OwnedDirectory directory;
    private final List<SnapshotFile> files;

    private PinnedFiles(OwnedDirectory directory, List<SnapshotFile> files) {
        this.directory = directory;
        this.files = List.copyOf(files);
    }

    /// To be called after a checkpoint was written and before the next one is. Files that this checkpoint does not name
    /// are pinned too; restoring it removes them.
    ///
    /// @param name distinguishes the pins of one group
    public static PinnedFiles pin(OwnedDirectory group, String name) throws IOException {
        OwnedDirectory directory = group.sibling(SUFFIX).resolve(name);
        ObsoleteFiles.reclaim(directory.path());
        List<SnapshotFile> files = new ArrayList<>();
        try {
            for (Path file : group.tree()) {
                Path relative = group.path().relativize(file);
                Path link = directory.path().resolve(relative);
                if (Files.isRegularFile(file) && FileTrees.link(link, file)) {
                    String separator = relative.getFileSystem().getSeparator();
                    files.add(new SnapshotFile(relative.toString().replace(separator, "/"), Files.size(link)));
                }
            }
        } catch (IOException e) {
            ObsoleteFiles.deleteTree(directory);
            throw e;
        }
        return new PinnedFiles(directory, files);
    }

    /// Removes the pins that an earlier run left behind.
    public static void releaseAll(OwnedDirectory group) throws IOException {
        ObsoleteFiles.deleteTree(group.sibling(SUFFIX));
    }

    public List<SnapshotFile> files() {
        return files;
    }

    /// @param file position in [#files]
    public byte[] readChunk(int file, long offset) throws IOException {
        SnapshotFile pinned = files.get(file);
        return pinned.readChunk(directory.path().resolve(pinned.name()), offset);
    }

    public void release() throws IOException {
        ObsoleteFiles.deleteTree(directory);
    }
}
