package dev.stationmaster.engine.storage;

import dev.stationmaster.metadata.SharingViolations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Reads and overwrites bytes of an existing file, bypassing the buffers of [AppendFile] and [ReadWindow].
final class DirectFile {
    /// The JDK copies through a direct buffer of this size and keeps it for the thread.
    private static final int TRANSFER_MAX = 256 * 1024;

    private DirectFile() {}

    static byte[] read(Path path, long offset, int size) {
        byte[] bytes = new byte[size];
        read(path, offset, bytes, size);
        return bytes;
    }

    /// Fills `bytes[0, size)`.
    static void read(Path path, long offset, byte[] bytes, int size) {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            for (int done = 0; done < size; ) {
                int read = channel.read(slice(bytes, done, size), offset + done);
                if (read < 0) {
                    throw new StorageException("unexpected end of file", path, offset + done, null);
                }
                done += read;
            }
        } catch (IOException e) {
            throw new StorageException("read failed", path, offset, e);
        }
    }

    /// Durable only after [FlushTarget#flush].
    static void overwrite(Path path, long offset, byte[] bytes) {
        try (FileChannel channel = SharingViolations.retry(() -> FileChannel.open(path, StandardOpenOption.WRITE))) {
            for (int done = 0; done < bytes.length; ) {
                done += channel.write(slice(bytes, done, bytes.length), offset + done);
            }
        } catch (IOException e) {
            throw new StorageException("write failed", path, offset, e);
        }
    }

    static void overwriteDurably(Path path, long offset, byte[] bytes) {
        overwrite(path, offset, bytes);
        new FlushTarget(path).flush();
    }

    private static ByteBuffer slice(byte[] bytes, int from, int end) {
        return ByteBuffer.wrap(bytes, from, Math.min(end - from, TRANSFER_MAX));
    }
}
