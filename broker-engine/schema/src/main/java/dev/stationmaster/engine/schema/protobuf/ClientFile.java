package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto.ExtensionRange;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumOptions;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// A schema and what it imports as one file, for clients: none of them finds a second one. What says nothing about
/// messages is left out: own options, services, reserved numbers.
///
/// Python and Go read JSON into messages and know `google.protobuf.Timestamp` and its like by their full names. So the
/// whole file moves into that package when it uses them, which no client minds: they ask for messages by their bare
/// names. Types of other schemas stand inside a message that has their file's name, so that no two names meet.
final class ClientFile {
    private static final String WELL_KNOWN = "google.protobuf";

    private final FileDescriptor main;

    /// What the schema itself defines.
    private final Set<String> own;

    /// Those that its messages need, itself first.
    private final Set<FileDescriptor> files = new LinkedHashSet<>();

    private final boolean proto3;

    /// The package of the one file.
    private final String scope;

    ClientFile(FileDescriptor main) {
        this.main = main;
        own = names(main);
        files.add(main);
        Set<Descriptor> seen = new HashSet<>();
        main.getMessageTypes().forEach(message -> need(message, seen));
        extensions(main.getExtensions()).forEach(field -> need(field, seen));
        // A message of proto2 can not be said in proto3; the other way round it can.
        proto3 = files.stream().allMatch(ClientFile::isProto3);
        scope = scope();
    }

    private void need(Descriptor message, Set<Descriptor> seen) {
        if (seen.add(message)) {
            files.add(message.getFile());
            message.getNestedTypes().forEach(inner -> need(inner, seen));
            message.getFields().forEach(field -> need(field, seen));
            extensions(message.getExtensions()).forEach(field -> need(field, seen));
        }
    }

    private void need(FieldDescriptor field, Set<Descriptor> seen) {
        if (field.isExtension()) {
            need(field.getContainingType(), seen);
        }
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            need(field.getMessageType(), seen);
        } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            files.add(field.getEnumType().getFile());
        }
    }

    /// Own options are extensions too.
    private static Stream<FieldDescriptor> extensions(List<FieldDescriptor> extensions) {
        return extensions.stream()
                .filter(field ->
                        !ProtoLinker.isWellKnown(field.getContainingType().getFile()));
    }

    private static boolean isProto3(FileDescriptor file) {
        return file.toProto().getSyntax().equals("proto3");
    }

    private String scope() {
        if (files.stream().anyMatch(ProtoLinker::isWellKnown)) {
            // Nothing of the schema may be taken for a type of protobuf, or get in its way.
            Set<String> taken = new HashSet<>(List.of(WELL_KNOWN.split("\\.")));
            ProtoLinker.wellKnown().forEach(file -> taken.addAll(names(file)));
            if (own.stream().noneMatch(taken::contains)) {
                return WELL_KNOWN;
            }
        }
        // The npm client takes the first thing of a name for the message, and a package is one too.
        boolean hidden = Arrays.stream(main.getPackage().split("\\.")).anyMatch(own::contains);
        return hidden ? "" : main.getPackage();
    }

    private static Set<String> names(FileDescriptor file) {
        Set<String> names = new HashSet<>();
        file.getMessageTypes().forEach(message -> names.add(message.getName()));
        file.getExtensions().forEach(field -> names.add(field.getName()));
        for (EnumDescriptor choice : file.getEnumTypes()) {
            names.add(choice.getName());
            choice.getValues().forEach(value -> names.add(value.getName()));
        }
        return names;
    }

    /// @param name of the file
    FileDescriptorProto write(String name) {
        FileDescriptorProto.Builder out =
                FileDescriptorProto.newBuilder().setName(name).setPackage(scope);
        if (proto3) {
            out.setSyntax("proto3");
        }
        for (FileDescriptor file : files) {
            if (isFlat(file)) {
                file.getMessageTypes().forEach(message -> out.addMessageType(message(message)));
                file.getEnumTypes().forEach(choice -> out.addEnumType(choice(choice)));
                extensions(file.getExtensions()).forEach(field -> out.addExtension(field(field)));
            } else {
                DescriptorProto.Builder holder = DescriptorProto.newBuilder().setName(holder(file));
                file.getMessageTypes().forEach(message -> holder.addNestedType(message(message)));
                file.getEnumTypes().forEach(choice -> holder.addEnumType(choice(choice)));
                extensions(file.getExtensions()).forEach(field -> holder.addExtension(field(field)));
                out.addMessageType(holder);
            }
        }
        return out.build();
    }

    private boolean isFlat(FileDescriptor file) {
        return file == main || (scope.equals(WELL_KNOWN) && ProtoLinker.isWellKnown(file));
    }

    private String holder(FileDescriptor file) {
        StringBuilder name = new StringBuilder("File_" + file.getName().replaceAll("\\W", "_"));
        while (own.contains(name.toString())) {
            name.append('_');
        }
        return name.toString();
    }

    private String typeName(GenericDescriptor type) {
        FileDescriptor file = type.getFile();
        String own = file.getPackage().isEmpty()
                ? type.getFullName()
                : type.getFullName().substring(file.getPackage().length() + 1);
        return (scope.isEmpty() ? "." : "." + scope + ".") + (isFlat(file) ? own : holder(file) + "." + own);
    }

    private DescriptorProto message(Descriptor message) {
        DescriptorProto.Builder out = DescriptorProto.newBuilder().setName(message.getName());
        message.getNestedTypes().forEach(inner -> out.addNestedType(message(inner)));
        message.getEnumTypes().forEach(choice -> out.addEnumType(choice(choice)));
        for (OneofDescriptor oneOf : message.getRealOneofs()) {
            out.addOneofDecl(OneofDescriptorProto.newBuilder().setName(oneOf.getName()));
        }
        for (FieldDescriptor field : message.getFields()) {
            FieldDescriptorProto.Builder written = field(field);
            OneofDescriptor oneOf = field.getRealContainingOneof();
            if (oneOf != null) {
                written.setOneofIndex(message.getRealOneofs().indexOf(oneOf));
            } else if (proto3 && field.toProto().getProto3Optional()) {
                written.setProto3Optional(true).setOneofIndex(out.getOneofDeclCount());
                out.addOneofDecl(OneofDescriptorProto.newBuilder().setName("_" + field.getName()));
            }
            out.addField(written);
        }
        extensions(message.getExtensions()).forEach(field -> out.addExtension(field(field)));
        for (ExtensionRange range : message.toProto().getExtensionRangeList()) {
            out.addExtensionRange(
                    ExtensionRange.newBuilder().setStart(range.getStart()).setEnd(range.getEnd()));
        }
        if (message.getOptions().getMapEntry()) {
            out.setOptions(MessageOptions.newBuilder().setMapEntry(true));
        }
        return out.build();
    }

    private FieldDescriptorProto.Builder field(FieldDescriptor field) {
        FieldDescriptorProto source = field.toProto();
        FieldDescriptorProto.Builder out = FieldDescriptorProto.newBuilder()
                .setName(field.getName())
                .setNumber(field.getNumber())
                .setLabel(source.getLabel())
                .setType(field.getType().toProto());
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            out.setTypeName(typeName(field.getMessageType()));
        } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
            out.setTypeName(typeName(field.getEnumType()));
        }
        if (field.isExtension()) {
            out.setExtendee(typeName(field.getContainingType()));
        }
        if (source.hasDefaultValue()) {
            out.setDefaultValue(source.getDefaultValue());
        }
        if (source.hasJsonName()) {
            out.setJsonName(source.getJsonName());
        }
        if (field.isPackable() && field.isPacked() != proto3) {
            out.setOptions(FieldOptions.newBuilder().setPacked(field.isPacked()));
        }
        return out;
    }

    private static EnumDescriptorProto choice(EnumDescriptor choice) {
        EnumDescriptorProto.Builder out = EnumDescriptorProto.newBuilder().setName(choice.getName());
        choice.getValues()
                .forEach(value -> out.addValueBuilder().setName(value.getName()).setNumber(value.getNumber()));
        if (choice.getOptions().getAllowAlias()) {
            out.setOptions(EnumOptions.newBuilder().setAllowAlias(true));
        }
        return out.build();
    }
}
