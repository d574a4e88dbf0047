package dev.stationmaster.engine.storage;

import dev.stationmaster.metadata.SharingViolations;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/// Brings files back to what a checkpoint names, before the log is applied again on top of it.
final class FileCut {
    private FileCut() {}

    /// Cuts the file to `length`.
    ///
    /// @throws StorageException when it is shorter: bytes that were durable are gone
    static void cutBack(Path file, long length) {
        ObsoleteFiles.reclaim(file);
        try (FileChannel channel = SharingViolations.retry(() -> FileChannel.open(file, StandardOpenOption.WRITE))) {
            long size = channel.size();
            if (size < length) {
                throw new StorageException(
                        "the file has " + size + " bytes, but the checkpoint expects " + length, file, size, null);
            }
            if (size > length) {
                channel.truncate(length);
            }
        } catch (NoSuchFileException e) {
            throw new StorageException("a file that the checkpoint refers to is missing", file, 0, e);
        } catch (IOException e) {
            throw new StorageException("cannot open the file or truncate it to " + length, file, 0, e);
        }
    }

    /// Removes the files with this ending that are not named. There need be no directory.
    static void removeOthers(Path directory, String ending, Set<Path> named) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + ending)) {
            for (Path file : files) {
                if (!named.contains(file)) {
                    ObsoleteFiles.delete(file);
                }
            }
        } catch (IOException e) {
            throw new StorageException("cannot list the directory", directory, 0, e);
        }
    }
}
