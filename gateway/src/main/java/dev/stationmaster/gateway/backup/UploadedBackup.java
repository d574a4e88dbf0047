package dev.stationmaster.gateway.backup;

import dev.stationmaster.gateway.Refusal;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// A verified backup in a temporary file that only the owner can read, and that is deleted when it is closed or the
/// process ends. Read by one thread; any thread may close it.
public final class UploadedBackup implements AutoCloseable {

    private final FileChannel file;
    private final VerifiedBackup contents;

    private UploadedBackup(FileChannel file, VerifiedBackup contents) {
        this.file = file;
        this.contents = contents;
    }

    /// @throws Refusal if the upload is not a complete backup, or cannot be stored
    public static UploadedBackup receive(InputStream upload, Path directory) throws IOException {
        FileChannel file = create(directory);
        try {
            OutputStream out = Channels.newOutputStream(file);
            InputStream copying = new TappedInputStream(upload, (bytes, offset, length) -> {
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    throw notStored(directory, e);
                }
            });
            return new UploadedBackup(file, VerifiedBackup.read(new BufferedInputStream(copying, 1 << 16), _ -> {}));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static FileChannel create(Path directory) {
        try {
            return FileChannel.open(
                    Files.createTempFile(directory, "restore-", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw notStored(directory, e);
        }
    }

    private static Refusal notStored(Path directory, IOException cause) {
        return new Refusal(
                Refusal.Kind.REFUSED,
                "SM-RESTORE-FAILED",
                "Failed to store the uploaded backup in " + directory + ": " + cause.getMessage());
    }

    VerifiedBackup contents() {
        return contents;
    }

    /// The data of the entry at this position, valid until the next call.
    InputStream entry(long position) throws IOException {
        BackupReader reader = BackupReader.at(file, position);
        reader.next();
        return reader;
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
