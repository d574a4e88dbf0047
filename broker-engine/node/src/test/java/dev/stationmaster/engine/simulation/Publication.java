package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.QueuePolicy;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// One message of the workload and what is known of its fate. Its payload begins with its number.
final class Publication {
    final int number;
    final SimulatedStream stream;
    final String subject;
    final byte[] headers;
    final byte[] payload;

    /// The process through which it was first published. One process keeps the order of its messages.
    final BrokerProcess publisher;

    /// The sequence under which a replica has stored it, 0 before.
    long sequence;

    /// Whether it was sent again under its message id, which gives up its place in the order.
    boolean retried;

    /// Whether the publisher was told that it is not stored.
    boolean refused;

    /// Whether a client has asked for its removal.
    boolean erased;

    Publication(int number, SimulatedStream stream, int subject, int bytes, boolean withId, BrokerProcess publisher) {
        this.number = number;
        this.stream = stream;
        this.subject = stream + "." + subject;
        this.headers = withId ? headersWithId(number, stream) : HeaderBlock.NONE;
        this.payload = new byte[Integer.BYTES + bytes];
        this.publisher = publisher;
        Arrays.fill(payload, (byte) number);
        ByteBuffer.wrap(payload).putInt(number);
    }

    /// In a queue with priorities, it would overtake the messages without an ID.
    private static byte[] headersWithId(int number, SimulatedStream stream) {
        byte[] id = HeaderBlock.of("Nats-Msg-Id", "id-" + number);
        return stream == SimulatedStream.ACKED
                ? HeaderBlock.appendLines(id, QueuePolicy.PRIORITY_HEADER + ": 9\r\n")
                : id;
    }

    PartitionCommand command() {
        return new PartitionCommand.Append(stream.id(), subject, headers, payload);
    }

    boolean hasContent(String otherSubject, byte[] otherHeaders, byte[] otherPayload) {
        return subject.equals(otherSubject)
                && Arrays.equals(headers, otherHeaders)
                && Arrays.equals(payload, otherPayload);
    }

    @Override
    public String toString() {
        return "message " + number + " (" + subject + ", sequence " + sequence + ")";
    }
}
