package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.DescriptorProto.ExtensionRange;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumOptions;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueOptions;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileOptions;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.protobuf.ProtoSource.Place;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// One parsed file as protobuf's own description of a file, and the place of each of its names.
///
/// What `protoc` refuses and building a descriptor does not is refused here.
final class ProtoTranslation {
    /// The names that stand for themselves; every other one is a type of somebody.
    private static final Map<String, FieldDescriptorProto.Type> SCALARS = scalars();

    private static final Set<String> NO_KEYS = Set.of("double", "float", "bytes");

    private final ProtoFileElement file;
    private final boolean proto3;
    private final ProtoOptions options;

    /// What is defined, by full name.
    private final Map<String, Name> names = new HashMap<>();

    /// @param shown how whoever wrote the file knows it
    record Name(Place place, String shown) {}

    ProtoTranslation(ProtoFileElement file, ProtoOptions options) {
        this.file = file;
        this.options = options;
        proto3 = file.getSyntax() == Syntax.PROTO_3;
    }

    Name name(String full) {
        return names.getOrDefault(full, new Name(Place.UNKNOWN, full));
    }

    /// False for types that are generated, such as the entries of a map.
    boolean isDeclared(String full) {
        return names.containsKey(full);
    }

    private void define(String full, Place place) throws SchemaFault {
        String scope = file.getPackageName() == null ? "" : file.getPackageName() + ".";
        String shown = full.substring(scope.length());
        Name other = names.putIfAbsent(full, new Name(place, shown));
        if (other != null) {
            throw place.fault(shown + " is already defined at line " + other.place.line(), shown);
        }
    }

    /// @param name under which others import it; its imports are added by who knows them
    FileDescriptorProto.Builder translate(String name) throws SchemaFault {
        String scope = file.getPackageName() == null ? "" : file.getPackageName();
        FileDescriptorProto.Builder out =
                FileDescriptorProto.newBuilder().setName(name).setPackage(scope);
        if (proto3) {
            out.setSyntax("proto3");
        }
        out.setOptions(options.read(FileOptions.newBuilder(), file.getOptions(), new Place(1, 1), scope));
        for (TypeElement type : file.getTypes()) {
            if (type instanceof MessageElement message) {
                out.addMessageType(message(message, scope));
            } else if (type instanceof EnumElement choice) {
                out.addEnumType(choice(choice, scope));
            }
        }
        for (ExtendElement extend : file.getExtendDeclarations()) {
            for (FieldElement field : extend.getFields()) {
                out.addExtension(extension(extend, field, scope));
            }
        }
        for (ServiceElement service : file.getServices()) {
            out.addService(service(service, scope));
        }
        return out;
    }

    private DescriptorProto message(MessageElement message, String outer) throws SchemaFault {
        String scope = within(outer, message.getName());
        Place place = Place.of(message.getLocation());
        define(scope, place);
        DescriptorProto.Builder out = DescriptorProto.newBuilder().setName(message.getName());
        out.setOptions(options.read(MessageOptions.newBuilder(), message.getOptions(), place, scope));
        for (TypeElement type : message.getNestedTypes()) {
            if (type instanceof MessageElement inner) {
                out.addNestedType(message(inner, scope));
            } else if (type instanceof EnumElement choice) {
                out.addEnumType(choice(choice, scope));
            }
        }
        FieldNumbers numbers = new FieldNumbers(message.getName(), message.getReserveds());
        for (OneOfElement oneOf : message.getOneOfs()) {
            if (oneOf.getFields().isEmpty() && oneOf.getGroups().isEmpty()) {
                throw Place.of(oneOf.getLocation())
                        .fault("oneof " + oneOf.getName() + " must have at least one field", message.getName());
            }
            define(within(scope, oneOf.getName()), Place.of(oneOf.getLocation()));
            int index = out.getOneofDeclCount();
            out.addOneofDecl(OneofDescriptorProto.newBuilder().setName(oneOf.getName()));
            for (FieldElement field : oneOf.getFields()) {
                numbers.take(field);
                out.addField(field(field, scope, out).setOneofIndex(index));
            }
            for (GroupElement group : oneOf.getGroups()) {
                out.addField(group(group, scope, out).setOneofIndex(index));
            }
        }
        List<FieldDescriptorProto.Builder> nullable = new ArrayList<>();
        for (FieldElement field : message.getFields()) {
            numbers.take(field);
            FieldDescriptorProto.Builder written = field(field, scope, out);
            if (proto3 && field.getLabel() == Field.Label.OPTIONAL) {
                nullable.add(written);
            } else {
                out.addField(written);
            }
        }
        // What may be absent in proto3 is a choice of one; those stand after all real choices.
        for (FieldDescriptorProto.Builder field : nullable) {
            field.setProto3Optional(true).setOneofIndex(out.getOneofDeclCount());
            out.addOneofDecl(OneofDescriptorProto.newBuilder().setName("_" + field.getName()));
            out.addField(field);
        }
        for (GroupElement group : message.getGroups()) {
            out.addField(group(group, scope, out));
        }
        for (ReservedElement reserved : message.getReserveds()) {
            FieldNumbers.ranges(reserved.getValues())
                    .forEach(range -> out.addReservedRangeBuilder()
                            .setStart(range.first())
                            .setEnd(range.last() + 1));
            out.addAllReservedName(FieldNumbers.names(reserved.getValues()));
        }
        for (ExtensionsElement extensions : message.getExtensions()) {
            for (FieldNumbers.Range range : FieldNumbers.ranges(extensions.getValues())) {
                out.addExtensionRange(
                        ExtensionRange.newBuilder().setStart(range.first()).setEnd(range.last() + 1));
            }
        }
        for (ExtendElement extend : message.getExtendDeclarations()) {
            for (FieldElement field : extend.getFields()) {
                out.addExtension(extension(extend, field, scope));
            }
        }
        return out.build();
    }

    private FieldDescriptorProto.Builder extension(ExtendElement extend, FieldElement field, String scope)
            throws SchemaFault {
        return field(field, scope, DescriptorProto.newBuilder()).setExtendee(extend.getName());
    }

    /// @param owner gets the message that a map's entries are
    private FieldDescriptorProto.Builder field(FieldElement field, String scope, DescriptorProto.Builder owner)
            throws SchemaFault {
        Place place = Place.of(field.getLocation());
        define(within(scope, field.getName()), place);
        FieldDescriptorProto.Builder out = FieldDescriptorProto.newBuilder()
                .setName(field.getName())
                .setNumber(field.getTag())
                .setLabel(label(field.getLabel()))
                .setOptions(options.read(FieldOptions.newBuilder(), field.getOptions(), place, scope));
        String json = field.getJsonName();
        if (json != null) {
            out.setJsonName(json);
        }
        if (field.getType().startsWith("map<")) {
            return map(field, out, place, scope, owner);
        }
        type(out, field.getType());
        String value = field.getDefaultValue();
        if (value != null) {
            if (proto3) {
                throw place.fault("explicit default values are not allowed in proto3", field.getName());
            }
            out.setDefaultValue(
                    out.getType() == FieldDescriptorProto.Type.TYPE_BYTES
                            ? TextFormat.escapeBytes(ByteString.copyFrom(value, StandardCharsets.ISO_8859_1))
                            : value);
        }
        return out;
    }

    private FieldDescriptorProto.Builder map(
            FieldElement field,
            FieldDescriptorProto.Builder out,
            Place place,
            String scope,
            DescriptorProto.Builder owner)
            throws SchemaFault {
        String types =
                field.getType().substring("map<".length(), field.getType().length() - 1);
        String key = types.substring(0, types.indexOf(',')).strip();
        if (!SCALARS.containsKey(key) || NO_KEYS.contains(key)) {
            throw place.fault("map keys must be of a string, integer or bool type, found " + key, field.getName());
        }
        if (field.getLabel() != null) {
            throw place.fault("map fields cannot be optional, required or repeated", field.getName());
        }
        String entry = entryName(field.getName());
        names.put(within(scope, entry) + ".value", name(within(scope, field.getName())));
        owner.addNestedType(DescriptorProto.newBuilder()
                .setName(entry)
                .setOptions(MessageOptions.newBuilder().setMapEntry(true))
                .addField(type(entryField("key", 1), key))
                .addField(type(
                        entryField("value", 2),
                        types.substring(types.indexOf(',') + 1).strip())));
        return out.setLabel(Label.LABEL_REPEATED)
                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
                .setTypeName("." + within(scope, entry));
    }

    private static FieldDescriptorProto.Builder entryField(String name, int number) {
        return FieldDescriptorProto.newBuilder().setName(name).setNumber(number).setLabel(Label.LABEL_OPTIONAL);
    }

    /// `old_labels` becomes `OldLabelsEntry`, as every reader of descriptors expects.
    private static String entryName(String field) {
        StringBuilder name = new StringBuilder();
        for (String word : field.split("_")) {
            if (!word.isEmpty()) {
                name.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
            }
        }
        return name.append("Entry").toString();
    }

    private static FieldDescriptorProto.Builder type(FieldDescriptorProto.Builder field, String type) {
        FieldDescriptorProto.Type scalar = SCALARS.get(type);
        return scalar == null ? field.setTypeName(type) : field.setType(scalar);
    }

    private static Label label(Field.Label label) {
        if (label == Field.Label.REQUIRED) {
            return Label.LABEL_REQUIRED;
        }
        return label == Field.Label.REPEATED ? Label.LABEL_REPEATED : Label.LABEL_OPTIONAL;
    }

    private FieldDescriptorProto.Builder group(GroupElement group, String scope, DescriptorProto.Builder owner)
            throws SchemaFault {
        Place place = Place.of(group.getLocation());
        if (proto3) {
            throw place.fault("groups are not supported in proto3", group.getName());
        }
        String inner = within(scope, group.getName());
        define(inner, place);
        DescriptorProto.Builder body = DescriptorProto.newBuilder().setName(group.getName());
        for (FieldElement field : group.getFields()) {
            body.addField(field(field, inner, body));
        }
        owner.addNestedType(body);
        String name = group.getName().toLowerCase(Locale.ROOT);
        define(within(scope, name), place);
        return FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(group.getTag())
                .setLabel(label(group.getLabel()))
                .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setTypeName("." + inner);
    }

    private EnumDescriptorProto choice(EnumElement choice, String outer) throws SchemaFault {
        Place place = Place.of(choice.getLocation());
        define(within(outer, choice.getName()), place);
        EnumDescriptorProto.Builder out = EnumDescriptorProto.newBuilder().setName(choice.getName());
        EnumOptions.Builder own = options.read(EnumOptions.newBuilder(), choice.getOptions(), place, outer);
        Map<Integer, String> seen = new HashMap<>();
        for (EnumConstantElement constant : choice.getConstants()) {
            Place at = Place.of(constant.getLocation());
            String name = constant.getName();
            // Its values stand beside an enum, not in it.
            define(within(outer, name), at);
            if (proto3 && seen.isEmpty() && constant.getTag() != 0) {
                throw at.fault(
                        "the first enum value must be 0 in proto3, found " + name + " = " + constant.getTag(), name);
            }
            String other = seen.put(constant.getTag(), name);
            if (other != null && !own.getAllowAlias()) {
                throw at.fault(
                        "enum value " + name + " uses the same number as " + other + " (" + constant.getTag()
                                + "); set option allow_alias = true if that is intended",
                        name);
            }
            out.addValue(EnumValueDescriptorProto.newBuilder()
                    .setName(name)
                    .setNumber(constant.getTag())
                    .setOptions(options.read(EnumValueOptions.newBuilder(), constant.getOptions(), at, outer)));
        }
        for (ReservedElement reserved : choice.getReserveds()) {
            FieldNumbers.ranges(reserved.getValues())
                    .forEach(range -> out.addReservedRangeBuilder()
                            .setStart(range.first())
                            .setEnd(range.last()));
            out.addAllReservedName(FieldNumbers.names(reserved.getValues()));
        }
        return out.setOptions(own).build();
    }

    private ServiceDescriptorProto service(ServiceElement service, String outer) throws SchemaFault {
        String scope = within(outer, service.getName());
        define(scope, Place.of(service.getLocation()));
        ServiceDescriptorProto.Builder out = ServiceDescriptorProto.newBuilder().setName(service.getName());
        for (RpcElement rpc : service.getRpcs()) {
            define(within(scope, rpc.getName()), Place.of(rpc.getLocation()));
            out.addMethod(MethodDescriptorProto.newBuilder()
                    .setName(rpc.getName())
                    .setInputType(rpc.getRequestType())
                    .setOutputType(rpc.getResponseType()));
        }
        return out.build();
    }

    private static String within(String scope, String name) {
        return scope.isEmpty() ? name : scope + "." + name;
    }

    private static Map<String, FieldDescriptorProto.Type> scalars() {
        Map<String, FieldDescriptorProto.Type> scalars = new HashMap<>();
        for (FieldDescriptorProto.Type type : FieldDescriptorProto.Type.values()) {
            scalars.put(type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT), type);
        }
        scalars.keySet().removeAll(Set.of("message", "enum", "group"));
        return Map.copyOf(scalars);
    }
}
