package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.partition.StoredMessage;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/// Reads fields whose lengths an archive states, within a limit.
final class EntryFields {
    /// nats-server does not store larger messages.
    private static final int BYTES_MAX = 32 << 20;

    private EntryFields() {}

    static StoredMessage readMessage(
            InputStream in, long sequence, long timeNanos, long subjectBytes, long headerBytes, long payloadBytes)
            throws IOException {
        String subject = subject(sequence, read(in, subjectBytes));
        return new StoredMessage(sequence, timeNanos, subject, read(in, headerBytes), read(in, payloadBytes));
    }

    static String subject(long sequence, byte[] bytes) throws IOException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IOException("the subject of message " + sequence + " is not valid UTF-8", e);
        }
    }

    static byte[] read(InputStream in, long length) throws IOException {
        if (length < 0 || length > BYTES_MAX) {
            throw new IOException("an archive entry of " + Long.toUnsignedString(length)
                    + " bytes exceeds the limit of " + BYTES_MAX + " bytes");
        }
        byte[] bytes = in.readNBytes((int) length);
        if (bytes.length < length) {
            throw new EOFException();
        }
        return bytes;
    }
}
