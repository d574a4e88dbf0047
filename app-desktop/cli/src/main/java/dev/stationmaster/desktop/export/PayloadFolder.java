package dev.stationmaster.desktop.export;

import dev.stationmaster.gateway.contract.ExportView;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;

/// A folder with a file for each message, `PARTITION-SEQUENCE`, which has the payload and nothing else.
final class PayloadFolder implements MessageFile {
    private final Path target;
    private final Path unfinished;
    /// Held until the folder is whole or given up.
    private final FileChannel lock;

    private final Path lockFile;

    PayloadFolder(Path target) throws IOException {
        this.target = target;
        this.unfinished = MessageFile.unfinished(target);
        if (Files.exists(target) && !isEmpty(target)) {
            throw new IOException(target + " already exists and is not an empty directory");
        }
        lockFile = MessageFile.unfinished(target.resolveSibling(target.getFileName() + ".lock"));
        lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!LineFile.isOurs(lock)) {
                throw new IOException("another export is writing to " + unfinished);
            }
            clear();
            Files.createDirectory(unfinished);
        } catch (IOException failure) {
            lock.close();
            throw failure;
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    /// What an export before this one left would else be taken for a part of it.
    private void clear() throws IOException {
        if (!Files.isDirectory(unfinished)) {
            return;
        }
        try (Stream<Path> files = Files.list(unfinished)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                if (file.getFileName().toString().matches("\\d+-\\d+")) {
                    Files.delete(file);
                }
            }
        }
        try {
            Files.delete(unfinished);
        } catch (DirectoryNotEmptyException e) {
            throw new IOException(
                    unfinished + " contains files that were not written by an export; remove it and try again", e);
        }
    }

    @Override
    public void write(ExportView.Message message) throws IOException {
        Files.write(unfinished.resolve(message.partition() + "-" + message.sequence()), ExportFormat.payload(message));
    }

    @Override
    public void finish() throws IOException {
        Files.deleteIfExists(target);
        Files.move(unfinished, target);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(lockFile);
        lock.close();
    }
}
