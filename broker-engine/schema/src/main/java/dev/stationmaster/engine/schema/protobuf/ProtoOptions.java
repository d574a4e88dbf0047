package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.OptionElement.Kind;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.protobuf.ProtoSource.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The options of one file. Those that protobuf defines are read; of the author's own it is checked that they are
/// defined and get a value of their type, for nobody here asks for them.
final class ProtoOptions {
    /// @param owner full name of the options that it extends
    /// @param scope full name of where it is used
    private record Own(OptionElement option, String owner, Place place, String scope) {}

    private final ProtoSource source;
    private final List<Own> own = new ArrayList<>();

    ProtoOptions(ProtoSource source) {
        this.source = source;
    }

    /// @param from where what has the options begins
    <T extends Message.Builder> T read(T into, List<OptionElement> options, Place from, String scope)
            throws SchemaFault {
        for (OptionElement option : options) {
            Place place = source.ofOption(from, option.getName());
            if (option.isParenthesized()) {
                own.add(new Own(option, into.getDescriptorForType().getFullName(), place, scope));
                continue;
            }
            FieldDescriptor field = into.getDescriptorForType().findFieldByName(option.getName());
            if (field == null) {
                throw place.fault("unknown option " + option.getName(), option.getName());
            }
            Object value = value(field, option, place);
            if (value != null) {
                into.setField(field, value);
            }
        }
        return into;
    }

    /// @param extensions all that the file can name, by full name
    void checkOwn(Map<String, FieldDescriptor> extensions) throws SchemaFault {
        for (Own use : own) {
            String name = use.option.getName();
            FieldDescriptor field = find(extensions, name, use.scope);
            if (field == null) {
                throw use.place.fault("option (" + name + ") is not defined", name);
            }
            String owner = field.getContainingType().getFullName();
            if (!owner.equals(use.owner)) {
                throw use.place.fault("option (" + name + ") extends " + owner + " and cannot be used here", name);
            }
            value(field, use.option, use.place);
        }
    }

    private static @Nullable FieldDescriptor find(Map<String, FieldDescriptor> extensions, String name, String scope) {
        if (name.startsWith(".")) {
            return extensions.get(name.substring(1));
        }
        for (String at = scope; !at.isEmpty(); at = at.substring(0, Math.max(0, at.lastIndexOf('.')))) {
            FieldDescriptor found = extensions.get(at + "." + name);
            if (found != null) {
                return found;
            }
        }
        return extensions.get(name);
    }

    /// @return null for values that have parts: they are not looked into
    private static @Nullable Object value(FieldDescriptor field, OptionElement option, Place place) throws SchemaFault {
        Kind kind = option.getKind();
        boolean parts = kind == Kind.OPTION || kind == Kind.MAP;
        if (field.getJavaType() == JavaType.MESSAGE
                ? parts || kind == Kind.LIST
                : kind == Kind.LIST && field.isRepeated()) {
            return null;
        }
        String text = String.valueOf(option.getValue());
        Object value = field.getJavaType() == JavaType.MESSAGE || parts ? null : scalar(field, kind, text);
        if (value == null) {
            String name = option.getName();
            throw place.fault("option " + name + " must be " + Words.of(field) + ", found " + shown(kind, text), name);
        }
        return field.isRepeated() ? null : value;
    }

    private static @Nullable Object scalar(FieldDescriptor field, Kind kind, String text) {
        try {
            return switch (field.getJavaType()) {
                case STRING -> kind == Kind.STRING ? text : null;
                case BYTE_STRING -> kind == Kind.STRING ? ByteString.copyFromUtf8(text) : null;
                case BOOLEAN -> kind == Kind.BOOLEAN ? Boolean.valueOf(text) : null;
                case ENUM -> kind == Kind.ENUM ? constant(field, text) : null;
                case INT -> kind == Kind.NUMBER ? (Object) Long.decode(text).intValue() : null;
                case LONG -> kind == Kind.NUMBER ? (Object) Long.decode(text) : null;
                case FLOAT -> kind == Kind.NUMBER || kind == Kind.ENUM ? (Object) Float.valueOf(number(text)) : null;
                case DOUBLE -> kind == Kind.NUMBER || kind == Kind.ENUM ? (Object) Double.valueOf(number(text)) : null;
                case MESSAGE -> null;
            };
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static String number(String text) {
        return switch (text) {
            case "inf" -> "Infinity";
            case "nan" -> "NaN";
            default -> text;
        };
    }

    private static @Nullable EnumValueDescriptor constant(FieldDescriptor field, String name) {
        return field.getEnumType().findValueByName(name);
    }

    private static String shown(Kind kind, String text) {
        return switch (kind) {
            case STRING -> "a string";
            case MAP, OPTION -> "a message";
            case LIST -> "a list";
            default -> text;
        };
    }
}
