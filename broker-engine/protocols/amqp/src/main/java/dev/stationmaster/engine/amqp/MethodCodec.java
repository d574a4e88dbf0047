package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.Method;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.MethodArgumentWriter;
import com.rabbitmq.client.impl.ValueWriter;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/// Reads and writes methods with the codec of RabbitMQ's Java client. That is an internal API, which no other class
/// may use. It never sees a length that was not checked, nor a client's table: [FieldTable] parses those.
final class MethodCodec {
    static final int CONNECTION_CLOSE = id(10, 50);
    static final int CONNECTION_CLOSE_OK = id(10, 51);
    static final int CHANNEL_OPEN = id(20, 10);
    static final int CHANNEL_CLOSE = id(20, 40);
    static final int CHANNEL_CLOSE_OK = id(20, 41);
    static final int BASIC_PUBLISH = id(60, 40);
    static final int BASIC_RETURN = id(60, 50);
    static final int BASIC_DELIVER = id(60, 60);
    static final int BASIC_GET_OK = id(60, 71);
    static final int BASIC_ACK = id(60, 80);
    static final int BASIC_NACK = id(60, 120);
    static final int TX_COMMIT = id(90, 20);

    /// The fields of each method that a client may send, except `basic.publish` and `basic.ack`, which their
    /// handlers read. `o`, `h`, `i` and `q` have 1, 2, 4 and 8 bytes; `s` and `S` are a short and a long string;
    /// `t` is a table.
    private static final Map<Integer, String> SIGNATURES = Map.ofEntries(
            Map.entry(id(10, 11), "tsSs"), // connection.start-ok
            Map.entry(id(10, 31), "hih"), // connection.tune-ok
            Map.entry(id(10, 40), "sso"), // connection.open
            Map.entry(CONNECTION_CLOSE, "hshh"),
            Map.entry(id(10, 70), "Ss"), // connection.update-secret
            Map.entry(CHANNEL_OPEN, "s"),
            Map.entry(id(20, 20), "o"), // channel.flow
            Map.entry(CHANNEL_CLOSE, "hshh"),
            Map.entry(id(30, 10), "so"), // access.request
            Map.entry(id(40, 10), "hssot"), // exchange.declare
            Map.entry(id(40, 20), "hso"), // exchange.delete
            Map.entry(id(40, 30), "hsssot"), // exchange.bind
            Map.entry(id(40, 40), "hsssot"), // exchange.unbind
            Map.entry(id(50, 10), "hsot"), // queue.declare
            Map.entry(id(50, 20), "hsssot"), // queue.bind
            Map.entry(id(50, 30), "hso"), // queue.purge
            Map.entry(id(50, 40), "hso"), // queue.delete
            Map.entry(id(50, 50), "hssst"), // queue.unbind
            Map.entry(id(60, 10), "iho"), // basic.qos
            Map.entry(id(60, 20), "hssot"), // basic.consume
            Map.entry(id(60, 30), "so"), // basic.cancel
            Map.entry(id(60, 31), "s"), // basic.cancel-ok
            Map.entry(id(60, 70), "hso"), // basic.get
            Map.entry(id(60, 90), "qo"), // basic.reject
            Map.entry(id(60, 100), "o"), // basic.recover-async
            Map.entry(id(60, 110), "o"), // basic.recover
            Map.entry(BASIC_NACK, "qo"),
            Map.entry(id(85, 10), "o"), // confirm.select
            Map.entry(id(90, 10), ""), // tx.select
            Map.entry(TX_COMMIT, ""),
            Map.entry(id(90, 30), "")); // tx.rollback

    /// @param method its own table is empty
    /// @param table the method's arguments or client properties
    record Request(Method method, FieldTable table) {}

    private MethodCodec() {}

    /// Class and method, as the first four bytes of a method frame.
    private static int id(int classId, int methodId) {
        return classId << 16 | methodId;
    }

    static String nameOf(int id) {
        return "method " + (id & 0xffff) + " of class " + (id >>> 16);
    }

    static Request decode(int id, ByteBuf fields) {
        String signature = SIGNATURES.get(id);
        if (signature == null) {
            throw new AmqpException(ReplyCode.COMMAND_INVALID, "a client may not send " + nameOf(id) + " here");
        }
        ByteBuf checked = Unpooled.buffer().writeInt(id);
        FieldTable table = FieldTable.EMPTY;
        for (int i = 0; i < signature.length(); i++) {
            int start = fields.readerIndex();
            if (signature.charAt(i) == 't') {
                table = FieldTable.parse(fields.readSlice(WireFormat.readLongLength(fields)));
                checked.writeInt(0);
            } else {
                skip(fields, signature.charAt(i));
                checked.writeBytes(fields, start, fields.readerIndex() - start);
            }
        }
        WireFormat.requireEnd(fields, nameOf(id));
        try {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(ByteBufUtil.getBytes(checked)));
            return new Request(AMQImpl.readMethodFrom(in), table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void skip(ByteBuf in, char type) {
        switch (type) {
            case 's' -> WireFormat.readShortString(in);
            case 'S' -> in.skipBytes(WireFormat.readLongLength(in));
            case 'o' -> WireFormat.skip(in, 1);
            case 'h' -> WireFormat.skip(in, 2);
            case 'i' -> WireFormat.skip(in, 4);
            default -> WireFormat.skip(in, 8);
        }
    }

    /// @param method from one of the builders in [AMQP]
    static void encode(Method method, ByteBuf out) {
        out.writeInt(id(method.protocolClassId(), method.protocolMethodId()));
        try {
            MethodArgumentWriter writer =
                    new MethodArgumentWriter(new ValueWriter(new DataOutputStream(new ByteBufOutputStream(out))));
            ((com.rabbitmq.client.impl.Method) method).writeArgumentsTo(writer);
            writer.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
