package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.MessageSchema;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaInfo;
import dev.stationmaster.engine.schema.SchemaText;
import java.util.List;
import java.util.stream.Collectors;

/// Reads and compares protobuf schemas. Pure; any thread.
public final class ProtobufSchemas {
    private ProtobufSchemas() {}

    public static MessageSchema read(SchemaText schema) throws SchemaFault {
        return new ProtobufSchema(sent(link(schema), schema.message()));
    }

    /// @param isNew whether to apply the checks that stored texts are exempt from
    public static SchemaInfo inspect(SchemaText schema, boolean isNew) throws SchemaFault {
        ProtoLinker linker = new ProtoLinker(schema.references());
        FileDescriptor file = linker.link(schema.text(), isNew);
        return new SchemaInfo(
                linker.importedSchemas(),
                file.getMessageTypes().stream().map(Descriptor::getName).toList());
    }

    /// By the wire form of the message that is sent: names of types and their order do not count. If a file defines no
    /// message, by its enums.
    ///
    /// @param checksReserved whether `newer` must keep what `older` reserves
    public static Comparison compare(SchemaText older, SchemaText newer, boolean checksReserved) throws SchemaFault {
        FileDescriptor before = link(older);
        FileDescriptor after = link(newer);
        return before.getMessageTypes().isEmpty() || after.getMessageTypes().isEmpty()
                ? WireChanges.betweenEnums(before, after, checksReserved)
                : WireChanges.between(sent(before, older.message()), sent(after, newer.message()), checksReserved);
    }

    private static FileDescriptor link(SchemaText schema) throws SchemaFault {
        return new ProtoLinker(schema.references()).link(schema.text(), false);
    }

    private static Descriptor sent(FileDescriptor file, String wanted) throws SchemaFault {
        List<Descriptor> messages = file.getMessageTypes();
        if (messages.isEmpty()) {
            throw new SchemaFault(
                    "the schema defines no message, so it can only be imported by other schemas", 0, 0, "");
        }
        if (wanted.isEmpty()) {
            return messages.getFirst();
        }
        for (Descriptor message : messages) {
            if (message.getName().equals(wanted) || message.getFullName().equals(wanted)) {
                return message;
            }
        }
        String names = messages.stream().map(Descriptor::getName).collect(Collectors.joining(", "));
        throw new SchemaFault("message " + wanted + " is not defined; expected one of: " + names, 0, 0, wanted);
    }
}
