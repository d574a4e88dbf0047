package dev.stationmaster.engine.schema.protobuf;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Any;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Timestamp;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/// Wire-compatible copies of a schema's descriptors that control what `JsonFormat` prints. Immutable.
///
/// A field without a `json_name` gets its own name as one. The types in [#DEFERRED] are renamed, so `JsonFormat`
/// prints them as ordinary messages, and the key of their first field is [#TYPE_KEY] followed by the type's name.
final class PrintableTypes {
    /// Random, so that no map key in a message starts with it.
    static final String TYPE_KEY = UUID.randomUUID().toString();

    /// `JsonFormat` fails the whole message on an `Any` of unknown type or a time out of range, unpacks `Any` to any
    /// depth, and converts the paths of a `FieldMask` to lowerCamelCase.
    private static final Set<Descriptor> DEFERRED =
            Set.of(Any.getDescriptor(), Duration.getDescriptor(), FieldMask.getDescriptor(), Timestamp.getDescriptor());

    private static final String RENAMED_SUFFIX = "Deferred";

    private final Map<FileDescriptor, FileDescriptor> copies = new HashMap<>();
    private final Map<String, Descriptor> messages = new HashMap<>();
    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();
    private final Set<FieldDescriptor> typeKeyFields = new HashSet<>();
    private final Set<FieldDescriptor> defaultedFields = new HashSet<>();

    PrintableTypes(FileDescriptor file) {
        KnownTypes copied = new KnownTypes(copy(file));
        new KnownTypes(file).messages().forEach((name, type) -> {
            Descriptor copy = requireNonNull(copied.messages().get(name + suffix(type)));
            messages.put(name, copy);
            if (DEFERRED.contains(type)) {
                typeKeyFields.add(copy.findFieldByNumber(1));
            } else {
                copy.getFields().stream().filter(PrintableTypes::isDefaulted).forEach(defaultedFields::add);
            }
        });
        for (FieldDescriptor field : copied.extensions().values()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                extensions.add(field, DynamicMessage.getDefaultInstance(field.getMessageType()));
            } else {
                extensions.add(field);
            }
        }
    }

    /// @param fullName as in the schema
    @Nullable
    Descriptor message(String fullName) {
        return messages.get(fullName);
    }

    ExtensionRegistry extensions() {
        return extensions;
    }

    /// The fields that must be printed even when they have their default value.
    Set<FieldDescriptor> typeKeyFields() {
        return typeKeyFields;
    }

    /// The fields that have a value for a reader even when they are not on the wire.
    Set<FieldDescriptor> defaultedFields() {
        return defaultedFields;
    }

    private static boolean isDefaulted(FieldDescriptor field) {
        return !field.isRepeated()
                && field.getContainingOneof() == null
                && (!field.hasPresence() || field.hasDefaultValue());
    }

    private FileDescriptor copy(FileDescriptor file) {
        FileDescriptor known = copies.get(file);
        if (known != null) {
            return known;
        }
        FileDescriptorProto.Builder proto = file.toProto().toBuilder();
        file.getMessageTypes().forEach(type -> edit(type, proto.getMessageTypeBuilder(type.getIndex())));
        edit(file.getExtensions(), proto.getExtensionBuilderList());
        FileDescriptor[] imports =
                file.getDependencies().stream().map(this::copy).toArray(FileDescriptor[]::new);
        try {
            FileDescriptor copy = FileDescriptor.buildFrom(proto.build(), imports);
            copies.put(file, copy);
            return copy;
        } catch (DescriptorValidationException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static void edit(Descriptor type, DescriptorProto.Builder proto) {
        type.getNestedTypes().forEach(nested -> edit(nested, proto.getNestedTypeBuilder(nested.getIndex())));
        edit(type.getFields(), proto.getFieldBuilderList());
        edit(type.getExtensions(), proto.getExtensionBuilderList());
        if (DEFERRED.contains(type)) {
            proto.setName(type.getName() + RENAMED_SUFFIX).getFieldBuilder(0).setJsonName(TYPE_KEY + type.getName());
        }
    }

    private static void edit(List<FieldDescriptor> fields, List<FieldDescriptorProto.Builder> protos) {
        for (FieldDescriptor field : fields) {
            FieldDescriptorProto.Builder proto = protos.get(field.getIndex());
            proto.setJsonName(jsonName(field));
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                proto.setTypeName("." + field.getMessageType().getFullName() + suffix(field.getMessageType()));
            }
        }
    }

    /// Escaped, because `JsonFormat` prints names as they are.
    private static String jsonName(FieldDescriptor field) {
        if (field.isExtension()) {
            return "[" + field.getFullName() + "]";
        }
        StringBuilder escaped = new StringBuilder();
        JsonStringEncoder.getInstance()
                .quoteAsString(field.toProto().hasJsonName() ? field.getJsonName() : field.getName(), escaped);
        return escaped.toString();
    }

    private static String suffix(Descriptor type) {
        return DEFERRED.contains(type) ? RENAMED_SUFFIX : "";
    }
}
