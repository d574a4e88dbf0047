package dev.stationmaster.engine.bench;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/// A minimal blocking MQTT 3.1.1 client for load generators, which works against any broker.
final class RawMqttClient implements AutoCloseable {
    static final int PUBLISH = 3;
    static final int PUBACK = 4;

    private static final int CONNACK = 2;
    private static final int SUBACK = 9;
    private static final int TIMEOUT_MILLIS = 120_000;

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;
    private byte[] body = new byte[256];

    /// @param user `""` for none
    RawMqttClient(
            String host, int port, String clientId, boolean isClean, String user, String password, int bufferBytes)
            throws IOException {
        socket = new Socket(host, port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), bufferBytes));
        out = new BufferedOutputStream(socket.getOutputStream(), bufferBytes);
        byte[] header = {4, (byte) ((user.isEmpty() ? 0 : 0xc0) | (isClean ? 2 : 0)), 0, 0};
        if (user.isEmpty()) {
            write(0x10, string("MQTT"), header, string(clientId));
        } else {
            write(0x10, string("MQTT"), header, string(clientId), string(user), string(password));
        }
        expect(CONNACK);
        if (body[1] != 0) {
            socket.close();
            throw new IOException("The broker refused the connection with return code " + body[1]);
        }
    }

    static byte[] string(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + bytes.length)
                .putShort((short) bytes.length)
                .put(bytes)
                .array();
    }

    /// Sends a SUBSCRIBE for each filter, and then reads the responses.
    void subscribe(List<String> filters, int qos) throws IOException {
        for (int id = 1; id <= filters.size(); id++) {
            write(0x82, new byte[] {(byte) (id >> 8), (byte) id}, string(filters.get(id - 1)), new byte[] {(byte) qos});
        }
        for (String filter : filters) {
            expect(SUBACK);
            if (body[2] != qos) {
                throw new IOException("The broker refused filter " + filter + " with return code " + (body[2] & 0xff));
            }
        }
    }

    /// Publishes with QoS 1, with at most `window` messages unacknowledged.
    ///
    /// @param topics by message number, from [#string]
    void publish(int messages, int window, byte[] payload, IntFunction<byte[]> topics) throws IOException {
        int sent = 0;
        for (int acknowledged = 0; acknowledged < messages; ) {
            for (; sent < messages && sent - acknowledged < window; sent++) {
                int id = sent % 0xffff + 1;
                write(0x32, topics.apply(sent), new byte[] {(byte) (id >> 8), (byte) id}, payload);
            }
            expect(PUBACK);
            acknowledged++;
            for (int ready = in.available() / 4; ready > 0; ready--, acknowledged++) {
                expect(PUBACK);
            }
        }
    }

    /// Reads messages of QoS 0.
    void skip(int messages) throws IOException {
        for (int i = 0; i < messages; i++) {
            read(PUBLISH);
        }
    }

    /// Reads and acknowledges messages of QoS 1.
    void receive(int messages) throws IOException {
        for (int i = 0; i < messages; i++) {
            read(PUBLISH);
            int idAt = 2 + Short.toUnsignedInt(ByteBuffer.wrap(body).getShort());
            write(0x40, Arrays.copyOfRange(body, idAt, idAt + 2));
            if (in.available() == 0) {
                out.flush();
            }
        }
        out.flush();
    }

    private void write(int firstByte, byte[]... parts) throws IOException {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        out.write(firstByte);
        for (; length > 0x7f; length >>>= 7) {
            out.write((length & 0x7f) | 0x80);
        }
        out.write(length);
        for (byte[] part : parts) {
            out.write(part);
        }
    }

    private void expect(int type) throws IOException {
        out.flush();
        read(type);
    }

    private void read(int type) throws IOException {
        int actual = in.readUnsignedByte() >> 4;
        int length = 0;
        for (int shift = 0, digit = 0x80; digit >= 0x80; shift += 7) {
            digit = in.readUnsignedByte();
            length |= (digit & 0x7f) << shift;
        }
        body = length > body.length ? new byte[length] : body;
        in.readFully(body, 0, length);
        if (actual != type) {
            throw new IOException("Expected a packet of type " + type + ", but got type " + actual);
        }
    }

    @Override
    public void close() throws IOException {
        try (socket) {
            write(0xe0);
            out.flush();
        }
    }
}
