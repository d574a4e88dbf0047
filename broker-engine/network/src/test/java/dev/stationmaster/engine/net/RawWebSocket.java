package dev.stationmaster.engine.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import java.util.zip.InflaterOutputStream;

/// A WebSocket client that sends exactly the frames that a test describes.
final class RawWebSocket implements AutoCloseable {
    static final int FIN = 0x80;
    static final int RSV1 = 0x40;
    static final int RSV2 = 0x20;
    static final int CONTINUATION = 0;
    static final int TEXT = 1;
    static final int BINARY = 2;
    static final int CLOSE = 8;
    static final int PING = 9;
    static final int PONG = 10;

    private final Socket socket;
    private final DataInputStream in;
    private final StringBuilder response = new StringBuilder();

    /// @param head the first byte: FIN, reserved bits and opcode
    record Frame(int head, byte[] payload) {
        int opcode() {
            return head & 0x0f;
        }

        boolean compressed() {
            return (head & RSV1) != 0;
        }
    }

    /// @param headers further request headers, each with its line end
    RawWebSocket(int port, String headers) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        socket.getOutputStream()
                .write(("GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n" + headers
                                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n")
                        .getBytes(US_ASCII));
        while (!response.toString().endsWith("\r\n\r\n")) {
            response.append((char) in.readUnsignedByte());
        }
    }

    String response() {
        return response.toString();
    }

    void send(int head, String payload) throws IOException {
        send(head, payload.getBytes(UTF_8));
    }

    /// Masks with a key of zeros, which leaves the payload as it is.
    void send(int head, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(14 + payload.length).put((byte) head);
        if (payload.length < 126) {
            frame.put((byte) (0x80 | payload.length));
        } else if (payload.length < 65_536) {
            frame.put((byte) 0xfe).putShort((short) payload.length);
        } else {
            frame.put((byte) 0xff).putLong(payload.length);
        }
        frame.putInt(0).put(payload);
        socket.getOutputStream().write(frame.array(), 0, frame.position());
    }

    void sendUnmaskedEmptyFrame() throws IOException {
        socket.getOutputStream().write(new byte[] {(byte) (FIN | BINARY), 0});
    }

    Frame next() throws IOException {
        int head = in.readUnsignedByte();
        int length = in.readUnsignedByte();
        return new Frame(
                head,
                in.readNBytes(length == 126 ? in.readUnsignedShort() : length == 127 ? (int) in.readLong() : length));
    }

    /// Skips frames of other kinds.
    Frame next(int opcode) throws IOException {
        Frame frame = next();
        return frame.opcode() == opcode ? frame : next(opcode);
    }

    int closeCode() throws IOException {
        return ByteBuffer.wrap(next(CLOSE).payload()).getShort();
    }

    /// The inflated bytes of the data frames, until they contain `end`.
    String readUntil(String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            Frame frame = next();
            assertThat(frame.opcode())
                    .as("opcode after %s characters", text.length())
                    .isEqualTo(BINARY);
            text.append(new String(frame.compressed() ? inflate(frame.payload()) : frame.payload(), UTF_8));
        }
        return text.toString();
    }

    static byte[] deflate(String text) {
        byte[] out = new byte[text.length() + 1024];
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
            deflater.setInput(text.getBytes(UTF_8));
            // The extension omits the last four bytes of the flush.
            return Arrays.copyOf(out, deflater.deflate(out, 0, out.length, Deflater.SYNC_FLUSH) - 4);
        }
    }

    private static byte[] inflate(byte[] payload) throws IOException {
        ByteArrayOutputStream inflated = new ByteArrayOutputStream();
        try (Inflater inflater = new Inflater(true);
                InflaterOutputStream out = new InflaterOutputStream(inflated, inflater)) {
            out.write(payload);
            out.write(new byte[] {0, 0, -1, -1});
        }
        return inflated.toByteArray();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
