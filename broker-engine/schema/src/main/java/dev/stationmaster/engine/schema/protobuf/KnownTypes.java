package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What a file and all that it imports define, by full name.
final class KnownTypes {
    private final Map<String, Descriptor> messages = new HashMap<>();
    private final Map<String, FieldDescriptor> extensions = new HashMap<>();
    private final Set<FileDescriptor> seen = new HashSet<>();

    KnownTypes(FileDescriptor file) {
        add(file);
    }

    Map<String, Descriptor> messages() {
        return messages;
    }

    Map<String, FieldDescriptor> extensions() {
        return extensions;
    }

    private void add(FileDescriptor file) {
        if (seen.add(file)) {
            file.getDependencies().forEach(this::add);
            add(file.getMessageTypes(), file.getExtensions());
        }
    }

    private void add(List<Descriptor> types, List<FieldDescriptor> fields) {
        fields.forEach(field -> extensions.put(field.getFullName(), field));
        for (Descriptor type : types) {
            messages.put(type.getFullName(), type);
            add(type.getNestedTypes(), type.getExtensions());
        }
    }
}
