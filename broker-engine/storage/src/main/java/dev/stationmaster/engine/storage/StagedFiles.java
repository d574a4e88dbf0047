package dev.stationmaster.engine.storage;

import dev.stationmaster.metadata.FileReplacement;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;

/// Receives the files of another replica's snapshot beside a group's directory, and then replaces that directory.
///
/// ```
///  GROUP.staged   being received; a later attempt reuses what is there
///  GROUP.new      complete and durable: from this rename on, the installation is finished even after a crash
///  GROUP.old      the replaced directory, until it is deleted
/// ```
///
/// A file that the replica has already, in the group's directory or from an earlier attempt, is downloaded only from
/// the
/// first chunk that differs. Used by one thread.
public final class StagedFiles {
    private final OwnedDirectory owned;
    private final Path group;
    private final OwnedDirectory staged;
    private final Path complete;
    private final Path replaced;
    private boolean sharing = true;

    /// The replica that has the snapshot. `file` is a position in the list of files.
    public interface Source {
        byte[] readChunk(int file, long offset) throws IOException;

        /// Whether the chunk has this [SnapshotFile#digest].
        boolean chunkMatches(int file, long offset, byte[] digest) throws IOException;
    }

    /// @param group `streams/GROUP` in the directory of a node
    /// @deprecated use [#StagedFiles(OwnedDirectory)]
    @Deprecated
    public StagedFiles(Path group) {
        this(GroupDirectories.of(group.resolve("../..").normalize(), String.valueOf(group.getFileName())));
    }

    public StagedFiles(OwnedDirectory directory) {
        this.owned = directory;
        this.group = directory.path();
        this.staged = directory.sibling(".staged");
        this.complete = FileTrees.sibling(group, ".new");
        this.replaced = FileTrees.sibling(group, ".old");
    }

    /// Sets whether staged files may be hard links of the group's. They must not be if the group's files will be kept.
    public void setSharing(boolean allowed) throws IOException {
        if (sharing && !allowed) {
            staged.delete();
        }
        sharing = allowed;
    }

    /// Makes the staging directory hold just these files, durably. The group may be running meanwhile.
    ///
    /// @param progress gets the number of bytes that are staged so far
    public void receive(List<SnapshotFile> files, Source source, LongConsumer progress) throws IOException {
        // What could not be discarded is compared with the source like any other staged file.
        ObsoleteFiles.reclaim(staged.path());
        removeOthers(files);
        long done = 0;
        for (int index = 0; index < files.size(); index++) {
            long before = done;
            receive(index, files.get(index), source, bytes -> progress.accept(before + bytes));
            done += files.get(index).length();
        }
        for (Path path : staged.tree()) {
            new FlushTarget(path).flush();
        }
        if (new CheckpointFile(staged.path()).read().isEmpty()) {
            throw new IOException("the snapshot in " + staged + " has no checkpoint");
        }
    }

    private void removeOthers(List<SnapshotFile> files) throws IOException {
        Set<Path> wanted = new HashSet<>();
        for (SnapshotFile file : files) {
            wanted.add(resolve(staged.path(), file));
        }
        staged.delete(path -> {
            if (!Files.isDirectory(path) && !wanted.contains(path.normalize())) {
                ObsoleteFiles.delete(path);
            }
        });
    }

    private void receive(int index, SnapshotFile file, Source source, LongConsumer progress) throws IOException {
        Path target = resolve(staged.path(), file);
        Files.createDirectories(target.resolveSibling(".").normalize());
        boolean exists = Files.exists(target) || (sharing && FileTrees.link(target, resolve(group, file)));
        long length = exists ? Files.size(target) : 0;
        long equal = 0;
        while (equal < file.length()
                && equal + file.chunkLength(equal) <= length
                && source.chunkMatches(index, equal, SnapshotFile.digest(file.readChunk(target, equal)))) {
            equal += file.chunkLength(equal);
            progress.accept(equal);
        }
        if (exists && equal == file.length() && length == file.length()) {
            return;
        }
        // The target may be a hard link of a file that is in use, so it is replaced instead of written to.
        Path download = FileTrees.sibling(target, ".download");
        ObsoleteFiles.reclaim(download);
        try (FileChannel out = FileChannel.open(
                download, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            for (long offset = 0; offset < file.length(); offset += SnapshotFile.CHUNK_BYTES) {
                byte[] chunk = offset < equal ? file.readChunk(target, offset) : source.readChunk(index, offset);
                if (chunk.length != file.chunkLength(offset)) {
                    throw new IOException("the chunk of " + file.name() + " at " + offset + " has " + chunk.length
                            + " bytes instead of " + file.chunkLength(offset));
                }
                for (ByteBuffer bytes = ByteBuffer.wrap(chunk); bytes.hasRemaining(); ) {
                    out.write(bytes);
                }
                progress.accept(Math.max(equal, offset + chunk.length));
            }
        }
        FileReplacement.replace(download, target);
    }

    private static Path resolve(Path directory, SnapshotFile file) throws IOException {
        Path path = directory.resolve(file.name()).normalize();
        if (!path.startsWith(directory.normalize()) || path.equals(directory.normalize())) {
            throw new IOException(
                    "the snapshot refers to the file '" + file.name() + "', which is outside of " + directory);
        }
        return path;
    }

    /// Replaces the group's directory with what was received. The group must be closed.
    public void install() throws IOException {
        rename(staged.path(), complete);
        finishInstallation();
    }

    /// Finishes an installation that was interrupted. To be called before the group is opened.
    public void finishInstallation() throws IOException {
        if (Files.exists(complete)) {
            ObsoleteFiles.reclaim(group);
            if (Files.exists(group)) {
                rename(group, unusedReplacedPath());
            }
            rename(complete, group);
        }
        deleteReplaced();
    }

    /// An earlier replaced directory may still be waiting for its deletion.
    private Path unusedReplacedPath() {
        Path path = replaced;
        for (int number = 2; Files.exists(path); number++) {
            path = FileTrees.sibling(replaced, "-" + number);
        }
        return path;
    }

    private void deleteReplaced() throws IOException {
        Path parent = group.toAbsolutePath().resolveSibling(".").normalize();
        if (Files.isDirectory(parent)) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(parent, replaced.getFileName() + "*")) {
                for (Path path : found) {
                    String suffix = String.valueOf(path.getFileName())
                            .substring(String.valueOf(group.getFileName()).length());
                    ObsoleteFiles.deleteTree(owned.sibling(suffix));
                }
            }
        }
    }

    /// Deletes what was received but not installed.
    public void discard() throws IOException {
        ObsoleteFiles.deleteTree(staged);
    }

    private static void rename(Path from, Path to) throws IOException {
        FileReplacement.replace(from, to);
        new FlushTarget(to.resolveSibling(".")).flush();
    }
}
