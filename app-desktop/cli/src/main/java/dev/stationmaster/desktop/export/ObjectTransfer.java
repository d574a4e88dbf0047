package dev.stationmaster.desktop.export;

import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.gateway.backup.TappedInputStream;
import dev.stationmaster.gateway.bucket.ObjectDigest;
import dev.stationmaster.gateway.contract.ObjectsView;
import dev.stationmaster.metadata.FileReplacement;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleConsumer;

/// Copies objects to and from files in constant memory, for the console and the command line. Failures throw
/// [LinkException].
///
/// @param onProgress receives the completed fraction, on any thread
public record ObjectTransfer(BucketLink link, String store, DoubleConsumer onProgress) {
    private static final long PROGRESS_STEP_BYTES = 1 << 20;

    /// The part of an upload's progress that stands for computing the digest.
    private static final double DIGEST_SHARE = 0.25;

    /// For asking before a long upload. False too if the user may not read the store; the upload itself checks again.
    public boolean exists(String name) {
        try {
            link.object(store, name);
            return true;
        } catch (LinkException e) {
            return switch (e.problem().code()) {
                case "SM-OBJECT-UNKNOWN", "SM-FORBIDDEN" -> false;
                case "SM-OBJECT-UNREADABLE" -> true;
                default -> throw e;
            };
        }
    }

    /// Reads the file twice: the gateway stores it only if it arrives with the digest of the first pass.
    public ObjectsView.StoredObject upload(Path file, String name, boolean replaces) {
        if (!Files.isRegularFile(file)) {
            throw failure("read " + file, Files.exists(file) ? "it is not a regular file" : "no such file");
        }
        try (FileChannel channel = FileChannel.open(file)) {
            long size = channel.size();
            ObjectDigest digest = new ObjectDigest();
            new TappedInputStream(withProgress(fromStart(channel), size, 0, DIGEST_SHARE), digest::update)
                    .transferTo(OutputStream.nullOutputStream());
            return link.upload(new BucketLink.Upload(
                    store,
                    name,
                    digest.finish(),
                    replaces,
                    () -> withProgress(fromStart(channel), size, DIGEST_SHARE, 1)));
        } catch (IOException e) {
            throw failure("read " + file, cause(e));
        }
    }

    /// Closing the stream leaves the channel open.
    private static InputStream fromStart(FileChannel channel) {
        try {
            return new FilterInputStream(Channels.newInputStream(channel.position(0))) {
                @Override
                public void close() {}
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The target is created or replaced only by a complete, verified and fsynced file.
    public ObjectsView.StoredObject download(String name, Path target) {
        Path directory = target.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw failure("write " + target, "no such directory");
        }
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw failure("write " + target, "it is not a regular file");
        }
        ObjectsView.StoredObject object = link.object(store, name);
        Path temporary = directory.resolve("stationmaster-" + UUID.randomUUID() + ".part");
        // For Ctrl-C.
        temporary.toFile().deleteOnExit();
        try {
            try {
                receive(name, object, temporary, target);
                FileReplacement.replace(temporary, target);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            throw failure("write " + target, cause(e));
        }
        return object;
    }

    private void receive(String name, ObjectsView.StoredObject object, Path file, Path target) throws IOException {
        ObjectDigest digest = new ObjectDigest();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
                InputStream in = withProgress(link.download(store, name, object.revision()), object.size(), 0, 1)) {
            copyPermissions(target, file);
            OutputStream out = Channels.newOutputStream(channel);
            byte[] buffer = new byte[1 << 16];
            for (int count = read(in, buffer, name); count >= 0; count = read(in, buffer, name)) {
                digest.update(buffer, 0, count);
                out.write(buffer, 0, count);
            }
            channel.force(true);
        }
        if (!ObjectDigest.matches(digest.finish(), object.digest())) {
            throw failure("download " + name, "the content does not match its digest");
        }
    }

    /// A private file must stay private when it is replaced.
    private static void copyPermissions(Path from, Path to) throws IOException {
        if (Files.exists(from)
                && from.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(to, Files.getPosixFilePermissions(from));
        }
    }

    private static int read(InputStream in, byte[] buffer, String name) {
        try {
            return in.read(buffer);
        } catch (IOException _) {
            throw failure(
                    "download " + name,
                    "the transfer ended early. The connection was lost, or the object is damaged or was replaced;"
                            + " see the gateway log");
        }
    }

    private InputStream withProgress(InputStream in, long size, double from, double to) {
        AtomicLong done = new AtomicLong();
        return new TappedInputStream(in, (_, _, length) -> {
            long before = done.getAndAdd(length);
            if (before / PROGRESS_STEP_BYTES != done.get() / PROGRESS_STEP_BYTES || done.get() == size) {
                onProgress.accept(from + (to - from) * Math.min(1, (double) done.get() / Math.max(1, size)));
            }
        });
    }

    private static String cause(IOException e) {
        return e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
    }

    private static LinkException failure(String action, String cause) {
        return LinkException.refused("SM-TRANSFER-FAILED", "Failed to " + action + ": " + cause);
    }
}
