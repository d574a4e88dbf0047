package dev.stationmaster.desktop.export;

import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.backup.TappedInputStream;
import dev.stationmaster.gateway.backup.VerifiedBackup;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.metadata.FileReplacement;
import dev.stationmaster.metadata.OperatingSystem;
import dev.stationmaster.metadata.OwnerOnly;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;

/// Writes and verifies backup files, for the console and the command line. Failures throw [LinkException].
public final class BackupFile {

    private static final int BUFFER_BYTES = 1 << 18;
    private static final long PROGRESS_STEP_BYTES = 8 << 20;

    private BackupFile() {}

    /// Verifies the backup while it is written to a temporary file that only the owner can read. The target is
    /// replaced only by a complete, fsynced file.
    ///
    /// @param onProgress receives an estimated fraction
    public static VerifiedBackup save(
            BackupLink link, List<String> stations, boolean isPartial, Path target, DoubleConsumer onProgress) {
        Path directory = Objects.requireNonNullElse(target.toAbsolutePath().getParent(), target);
        if (Files.isDirectory(target) || !Files.isDirectory(directory)) {
            throw failure("write " + target, Files.isDirectory(target) ? "it is a directory" : "no such directory");
        }
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw failure("write " + target, "it is not a regular file");
        }
        try {
            Path temporary = Files.createTempFile(directory, target.getFileName() + ".", ".part");
            OwnerOnly.maybeRestrict(temporary);
            // For Ctrl-C.
            temporary.toFile().deleteOnExit();
            try {
                VerifiedBackup backup = download(() -> link.download(stations, isPartial), temporary, onProgress);
                FileReplacement.replace(temporary, target);
                fsyncDirectory(directory);
                return backup;
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            throw failure("back up to " + target, cause(e));
        }
    }

    private static VerifiedBackup download(Supplier<InputStream> source, Path file, DoubleConsumer onProgress)
            throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
                InputStream in = source.get()) {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
            AtomicLong total = new AtomicLong(Long.MAX_VALUE);
            VerifiedBackup backup = read(
                    counting(new TappedInputStream(in, out::write), total, onProgress),
                    manifest -> total.set(manifest.estimatedBytes()));
            out.flush();
            channel.force(true);
            return backup;
        }
    }

    /// Windows cannot open a directory.
    private static void fsyncDirectory(Path directory) throws IOException {
        if (OperatingSystem.current() != OperatingSystem.WINDOWS) {
            try (FileChannel channel = FileChannel.open(directory)) {
                channel.force(true);
            }
        }
    }

    /// Reads the whole file.
    public static VerifiedBackup verify(Path file, DoubleConsumer onProgress) {
        try (InputStream in = Files.newInputStream(file)) {
            return read(counting(in, new AtomicLong(Files.size(file)), onProgress), _ -> {});
        } catch (IOException e) {
            throw failure("read " + file, cause(e));
        }
    }

    private static VerifiedBackup read(InputStream in, Consumer<BackupManifest> onManifest) throws IOException {
        try {
            return VerifiedBackup.read(in, onManifest);
        } catch (Refusal e) {
            throw LinkException.refused(e.code(), e.text());
        }
    }

    private static InputStream counting(InputStream in, AtomicLong total, DoubleConsumer onProgress) {
        AtomicLong done = new AtomicLong();
        return new TappedInputStream(in, (_, _, length) -> {
            long before = done.getAndAdd(length);
            if (before / PROGRESS_STEP_BYTES != done.get() / PROGRESS_STEP_BYTES) {
                onProgress.accept(Math.min(1, (double) done.get() / Math.max(1, total.get())));
            }
        });
    }

    private static String cause(IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> "no such file";
            case AccessDeniedException _ -> "permission denied";
            default -> "closed".equals(e.getMessage()) ? "the connection was lost" : String.valueOf(e.getMessage());
        };
    }

    private static LinkException failure(String action, String cause) {
        return LinkException.refused("SM-BACKUP-FAILED", "Failed to " + action + ": " + cause);
    }
}
