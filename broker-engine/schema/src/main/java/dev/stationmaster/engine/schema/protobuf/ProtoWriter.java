package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto.ExtensionRange;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.Locale;

/// The description of a file as the text of a `.proto`.
final class ProtoWriter {
    private final StringBuilder out = new StringBuilder();
    private final boolean proto3;
    private int depth;

    private ProtoWriter(boolean proto3) {
        this.proto3 = proto3;
    }

    static String write(FileDescriptorProto file) {
        ProtoWriter writer = new ProtoWriter(file.getSyntax().equals("proto3"));
        writer.line("syntax = \"" + (writer.proto3 ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) {
            writer.line("package " + file.getPackage() + ";");
        }
        file.getMessageTypeList().forEach(writer::message);
        file.getEnumTypeList().forEach(writer::choice);
        writer.extensions(file.getExtensionList());
        return writer.out.toString();
    }

    private void line(String text) {
        out.repeat("  ", depth).append(text).append('\n');
    }

    private void open(String text) {
        line(text + " {");
        depth++;
    }

    private void close() {
        depth--;
        line("}");
    }

    private void message(DescriptorProto message) {
        open("message " + message.getName());
        body(message);
        close();
    }

    private void body(DescriptorProto message) {
        for (DescriptorProto inner : message.getNestedTypeList()) {
            // Entries of maps and groups are written where the field is.
            if (!inner.getOptions().getMapEntry() && !isOfGroup(message, inner)) {
                message(inner);
            }
        }
        message.getEnumTypeList().forEach(this::choice);
        for (int i = 0; i < message.getOneofDeclCount(); i++) {
            int index = i;
            // The npm client does not get past a group in there; left out, it is skipped.
            List<FieldDescriptorProto> fields = message.getFieldList().stream()
                    .filter(field -> field.hasOneofIndex() && field.getOneofIndex() == index)
                    .filter(field -> !field.getProto3Optional() && !isGroup(field))
                    .toList();
            if (!fields.isEmpty()) {
                open("oneof " + message.getOneofDecl(i).getName());
                fields.forEach(field -> field(field, "", message));
                close();
            }
        }
        for (FieldDescriptorProto field : message.getFieldList()) {
            if (!field.hasOneofIndex() || field.getProto3Optional()) {
                field(field, label(field), message);
            }
        }
        for (ExtensionRange range : message.getExtensionRangeList()) {
            line("extensions " + range.getStart() + " to " + (range.getEnd() - 1) + ";");
        }
        extensions(message.getExtensionList());
    }

    private static boolean isGroup(FieldDescriptorProto field) {
        return field.getType() == FieldDescriptorProto.Type.TYPE_GROUP;
    }

    private static boolean isOfGroup(DescriptorProto message, DescriptorProto inner) {
        return message.getFieldList().stream()
                .anyMatch(field -> isGroup(field) && field.getTypeName().endsWith("." + inner.getName()));
    }

    private String label(FieldDescriptorProto field) {
        return switch (field.getLabel()) {
            case LABEL_REPEATED -> "repeated ";
            case LABEL_REQUIRED -> "required ";
            case LABEL_OPTIONAL -> proto3 && !field.getProto3Optional() ? "" : "optional ";
        };
    }

    private void field(FieldDescriptorProto field, String label, DescriptorProto owner) {
        String number = " = " + field.getNumber();
        DescriptorProto inner = inner(field, owner);
        if (isGroup(field)) {
            open(label + "group " + inner.getName() + number);
            body(inner);
            close();
        } else if (field.getLabel() == Label.LABEL_REPEATED
                && inner.getOptions().getMapEntry()) {
            String types = type(inner.getField(0)) + ", " + type(inner.getField(1));
            line("map<" + types + "> " + field.getName() + number + ";");
        } else {
            line(label + type(field) + " " + field.getName() + number + options(field) + ";");
        }
    }

    /// The message inside the owner that a field's type names, or an empty one.
    private static DescriptorProto inner(FieldDescriptorProto field, DescriptorProto owner) {
        return owner.getNestedTypeList().stream()
                .filter(inner -> field.getTypeName().endsWith("." + owner.getName() + "." + inner.getName()))
                .findFirst()
                .orElse(DescriptorProto.getDefaultInstance());
    }

    private static String type(FieldDescriptorProto field) {
        return field.getTypeName().isEmpty()
                ? field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT)
                : field.getTypeName();
    }

    private static String options(FieldDescriptorProto field) {
        if (field.getOptions().hasPacked()) {
            return " [packed = " + field.getOptions().getPacked() + "]";
        }
        if (!field.hasDefaultValue()) {
            return "";
        }
        String value = field.getDefaultValue();
        return switch (field.getType()) {
            case TYPE_STRING ->
                " [default = \""
                        + TextFormat.escapeDoubleQuotesAndBackslashes(value).replace("\n", "\\n") + "\"]";
            case TYPE_BYTES -> " [default = \"" + value + "\"]";
            default -> " [default = " + value + "]";
        };
    }

    private void extensions(List<FieldDescriptorProto> extensions) {
        for (FieldDescriptorProto field : extensions) {
            open("extend " + field.getExtendee());
            field(field, label(field), DescriptorProto.getDefaultInstance());
            close();
        }
    }

    private void choice(EnumDescriptorProto choice) {
        open("enum " + choice.getName());
        if (choice.getOptions().getAllowAlias()) {
            line("option allow_alias = true;");
        }
        for (EnumValueDescriptorProto value : choice.getValueList()) {
            line(value.getName() + " = " + value.getNumber() + ";");
        }
        close();
    }
}
