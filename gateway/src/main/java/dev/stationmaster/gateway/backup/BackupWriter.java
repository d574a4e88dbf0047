package dev.stationmaster.gateway.backup;

import dev.stationmaster.gateway.Json;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/// Writes the frames of a [BackupFormat] file. What is written to this stream is the data of the current entry.
/// Confined to one thread.
final class BackupWriter extends OutputStream {

    private static final int DATA_BYTES_MAX = 512 << 10;

    private final DataOutputStream out;
    private int previous = BackupFormat.VERSION;

    BackupWriter(OutputStream out) {
        this.out = new DataOutputStream(out);
    }

    void writePreamble() throws IOException {
        out.writeBytes(BackupFormat.MAGIC);
        out.writeInt(BackupFormat.VERSION);
    }

    /// Begins an entry, or ends the file.
    void writeFrame(int kind, byte[] body) throws IOException {
        writeFrame(kind, body, 0, body.length);
    }

    /// An entry whose data is one JSON document.
    void writeDocument(int kind, Object document) throws IOException {
        writeFrame(kind, new byte[0]);
        write(Json.bytes(document));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; done += DATA_BYTES_MAX) {
            writeFrame(BackupFormat.DATA, bytes, offset + done, Math.min(DATA_BYTES_MAX, length - done));
        }
    }

    private void writeFrame(int kind, byte[] body, int offset, int length) throws IOException {
        previous = BackupFormat.checksum(previous, kind, body, offset, length);
        out.writeByte(kind);
        out.writeInt(length);
        out.write(body, offset, length);
        out.writeInt(previous);
    }
}
