package dev.stationmaster.engine.storage;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// One file of a snapshot. It is transferred in chunks.
///
/// @param name its path in the group's directory, with `/` as the separator
public record SnapshotFile(String name, long length) {
    public static final int CHUNK_BYTES = 1 << 20;

    /// The length of the chunk that starts at `offset`.
    int chunkLength(long offset) {
        return (int) Math.min(CHUNK_BYTES, length - offset);
    }

    /// Reads the chunk at `offset` from a copy of this file.
    byte[] readChunk(Path copy, long offset) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(chunkLength(offset));
        try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.READ)) {
            while (chunk.hasRemaining()) {
                if (channel.read(chunk, offset + chunk.position()) < 0) {
                    throw new EOFException(copy + " is shorter than " + length + " bytes");
                }
            }
        }
        return chunk.array();
    }

    /// SHA-256. A CRC would not do: over records that end with their own CRC, it does not depend on their content.
    public static byte[] digest(byte[] chunk) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(chunk);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK has no SHA-256", e);
        }
    }
}
