package dev.stationmaster.engine.bench;

import com.rabbitmq.client.ConnectionFactory;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Locale;

/// Publishes persistent messages with confirms to a quorum queue of any AMQP 0-9-1 broker, and prints the rate. It
/// writes frames itself, so that the client takes little of the CPU that the broker shares.
///
/// Arguments: `host port user password queue messages size window`. The queue is declared and purged first.
public final class AmqpLoad {
    private static final int FRAME_BYTES_MAX = 128 * 1024;
    private static final int METHOD = 1;
    private static final int HEADER = 2;
    private static final int BODY = 3;
    private static final int BASIC_ACK = 60 << 16 | 80;
    private static final int BASIC_NACK = 60 << 16 | 120;

    private final DataInputStream in;
    private final DataOutputStream out;

    private AmqpLoad(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 64 * 1024));
    }

    public static void main(String[] args) throws IOException {
        if (args.length != 8) {
            throw new IllegalArgumentException("Expected: host port user password queue messages size window");
        }
        int messages = Integer.parseInt(args[5]);
        int size = Integer.parseInt(args[6]);
        var broker = new ConnectionFactory();
        broker.setHost(args[0]);
        broker.setPort(Integer.parseInt(args[1]));
        broker.setUsername(args[2]);
        broker.setPassword(args[3]);
        double seconds = run(broker, args[4], messages, size, Integer.parseInt(args[7]));
        System.out.printf(
                Locale.ROOT,
                "%d messages of %d bytes confirmed in %.2f s: %.0f messages/s%n",
                messages,
                size,
                seconds,
                messages / seconds);
    }

    /// Returns the seconds from the first publish to the last confirm. `broker` supplies only the address and login.
    static double run(ConnectionFactory broker, String queue, int messages, int size, int window) throws IOException {
        try (Socket socket = new Socket(broker.getHost(), broker.getPort())) {
            AmqpLoad load = new AmqpLoad(socket);
            load.open(broker, queue);
            long start = System.nanoTime();
            load.publish(message(queue, size), messages, window);
            double seconds = (System.nanoTime() - start) / 1e9;
            load.call(0, method(10, 50).writeShort(200).writeByte(0).writeInt(0));
            return seconds;
        }
    }

    private void open(ConnectionFactory broker, String queue) throws IOException {
        out.write(new byte[] {'A', 'M', 'Q', 'P', 0, 0, 9, 1});
        out.flush();
        readMethod();
        ByteBuf startOk = shortString(method(10, 11).writeInt(0), "PLAIN");
        call(0, shortString(longString(startOk, "\0" + broker.getUsername() + "\0" + broker.getPassword()), "en_US"));
        out.write(frame(
                METHOD,
                0,
                method(10, 31).writeShort(1).writeInt(FRAME_BYTES_MAX).writeShort(0)));
        call(0, shortString(method(10, 40), broker.getVirtualHost()).writeShort(0));
        call(1, method(20, 10).writeByte(0));
        ByteBuf arguments =
                longString(shortString(Unpooled.buffer(), "x-queue-type").writeByte('S'), "quorum");
        int durable = 2;
        call(
                1,
                shortString(method(50, 10).writeShort(0), queue)
                        .writeByte(durable)
                        .writeInt(arguments.readableBytes())
                        .writeBytes(arguments));
        call(1, shortString(method(50, 30).writeShort(0), queue).writeByte(0));
        call(1, method(85, 10).writeByte(0));
    }

    private static byte[] message(String queue, int size) {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        int mandatory = 1;
        frames.writeBytes(frame(
                METHOD,
                1,
                shortString(method(60, 40).writeShort(0).writeByte(0), queue).writeByte(mandatory)));
        // The only property is delivery mode 2, persistent.
        frames.writeBytes(frame(
                HEADER, 1, method(60, 0).writeLong(size).writeShort(0x1000).writeByte(2)));
        for (int left = size; left > 0; left -= FRAME_BYTES_MAX - 8) {
            frames.writeBytes(frame(BODY, 1, Unpooled.buffer().writeZero(Math.min(left, FRAME_BYTES_MAX - 8))));
        }
        return frames.toByteArray();
    }

    private void publish(byte[] message, int count, int window) throws IOException {
        // Confirms may come out of order.
        BitSet confirmed = new BitSet();
        int sent = 0;
        int floor = 0;
        while (floor < count) {
            for (; sent < count && sent - floor < window; sent++) {
                out.write(message);
            }
            out.flush();
            do {
                ByteBuffer confirm = readMethod();
                int id = confirm.getInt();
                if (id != BASIC_ACK) {
                    throw new IOException(
                            id == BASIC_NACK
                                    ? "A message was refused"
                                    : "Unexpected method 0x" + Integer.toHexString(id));
                }
                int number = (int) confirm.getLong();
                confirmed.set(confirm.get() == 0 ? number - 1 : Math.min(floor, number), number);
                floor = confirmed.nextClearBit(floor);
            } while (in.available() > 0 && floor < sent);
        }
    }

    private void call(int channel, ByteBuf method) throws IOException {
        out.write(frame(METHOD, channel, method));
        out.flush();
        readMethod();
    }

    private ByteBuffer readMethod() throws IOException {
        in.skipNBytes(3);
        ByteBuffer method = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        in.skipNBytes(1);
        if (method.getInt(0) == (10 << 16 | 50) || method.getInt(0) == (20 << 16 | 40)) {
            throw new IOException(new String(method.array(), 7, method.get(6) & 0xff, StandardCharsets.UTF_8));
        }
        return method;
    }

    private static ByteBuf method(int classId, int methodId) {
        return Unpooled.buffer().writeShort(classId).writeShort(methodId);
    }

    private static ByteBuf shortString(ByteBuf target, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return target.writeByte(bytes.length).writeBytes(bytes);
    }

    private static ByteBuf longString(ByteBuf target, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return target.writeInt(bytes.length).writeBytes(bytes);
    }

    private static byte[] frame(int type, int channel, ByteBuf payload) {
        return ByteBufUtil.getBytes(Unpooled.buffer()
                .writeByte(type)
                .writeShort(channel)
                .writeInt(payload.readableBytes())
                .writeBytes(payload)
                .writeByte(0xce));
    }
}
