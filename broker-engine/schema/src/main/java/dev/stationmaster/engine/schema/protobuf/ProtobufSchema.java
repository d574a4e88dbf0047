package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.stationmaster.engine.schema.ClientSchema;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.UnreadableException;
import dev.stationmaster.engine.schema.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The message of a protobuf schema that is sent.
final class ProtobufSchema implements MessageSchema {
    private final Descriptor sent;
    private final WirePlan plan;

    /// Created on first use: brokers only validate.
    private volatile @Nullable MessagePrinter printer;

    ProtobufSchema(Descriptor sent) {
        this.sent = sent;
        plan = WirePlan.of(sent);
    }

    @Override
    public Optional<Violation> judge(byte[] payload) {
        try {
            check(payload);
            return Optional.empty();
        } catch (Misfit e) {
            return Optional.of(e.violation());
        }
    }

    private void check(byte[] payload) throws Misfit {
        if (isJson(payload)) {
            throw new Misfit("type", "", "must be Protobuf-encoded (type " + sent.getName() + "), found JSON", 0);
        }
        WireWalk.check(plan, payload);
    }

    /// An opening brace is the beginning of a group with number 15 too, which nobody sends any more.
    private boolean isJson(byte[] payload) {
        if (payload.length < 2 || payload[0] != '{') {
            return false;
        }
        int last = payload.length - 1;
        while (payload[last] == '\n' || payload[last] == '\r' || payload[last] == ' ') {
            last--;
        }
        WirePlan.Field field = plan.field(15);
        return payload[last] == '}' && (field == null || field.wireType != WireFormat.WIRETYPE_START_GROUP);
    }

    @Override
    public String readable(byte[] payload) throws UnreadableException {
        return print(payload, false);
    }

    @Override
    public String searchable(byte[] payload) throws UnreadableException {
        return print(payload, true);
    }

    private String print(byte[] payload, boolean withEnumNumbers) throws UnreadableException {
        try {
            check(payload);
            return printer().print(payload, withEnumNumbers);
        } catch (Misfit e) {
            throw new UnreadableException(e.violation().text(), e.position());
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableException("failed to decode the message: " + e.getMessage(), -1);
        }
    }

    private MessagePrinter printer() {
        MessagePrinter known = printer;
        if (known == null) {
            known = new MessagePrinter(sent);
            printer = known;
        }
        return known;
    }

    @Override
    public ClientSchema forClients(String name, int version) {
        FileDescriptorProto file = new ClientFile(sent.getFile()).write(name + "_" + version + ".proto");
        return new ClientSchema(
                ProtoWriter.write(file),
                sent.getName(),
                FileDescriptorSet.newBuilder().addFile(file).build().toByteArray());
    }

    @Override
    public List<String> messages() {
        return Stream.concat(
                        Stream.of(sent),
                        sent.getFile().getMessageTypes().stream().filter(message -> message != sent))
                .map(Descriptor::getName)
                .toList();
    }
}
