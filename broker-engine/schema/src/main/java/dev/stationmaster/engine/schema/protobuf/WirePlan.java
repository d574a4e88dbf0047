package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a message looks like on the wire, made once for a schema so that the judge has little to ask.
final class WirePlan {
    /// Fields with a number below this are found by it alone.
    private static final int DIRECT = 64;

    /// Immutable after its plan is made.
    static final class Field {
        final String name;
        final int wireType;
        final boolean repeated;

        /// Whether its values may stand together in one piece.
        final boolean packable;

        /// Whether its text has to be UTF-8: so it is in proto3 alone.
        final boolean utf8;

        /// Position among the required fields, -1 when it may be absent.
        final int required;

        /// What is inside a message or group.
        final @Nullable WirePlan inner;

        final FieldDescriptor descriptor;

        private Field(FieldDescriptor field, int required, @Nullable WirePlan inner) {
            descriptor = field;
            name = field.getName();
            wireType = field.getLiteType().getWireType();
            repeated = field.isRepeated();
            packable = field.isPackable();
            utf8 = field.getType() == FieldDescriptor.Type.STRING && field.needsUtf8Check();
            this.required = required;
            this.inner = inner;
        }
    }

    final String[] required;
    /// Fields that may be absent, by their tag where that is one byte.
    final @Nullable Field[] byTag = new @Nullable Field[256];

    private final @Nullable Field[] direct = new @Nullable Field[DIRECT];
    private final Map<Integer, Field> others = new HashMap<>();

    private WirePlan(Descriptor message) {
        required = message.getFields().stream()
                .filter(FieldDescriptor::isRequired)
                .map(FieldDescriptor::getName)
                .toArray(String[]::new);
    }

    static WirePlan of(Descriptor message) {
        return of(message, new HashMap<>());
    }

    /// Messages may contain one another, so a plan is known before it is filled.
    private static WirePlan of(Descriptor message, Map<Descriptor, WirePlan> known) {
        WirePlan plan = known.get(message);
        if (plan != null) {
            return plan;
        }
        plan = new WirePlan(message);
        known.put(message, plan);
        List<String> required = List.of(plan.required);
        for (FieldDescriptor field : message.getFields()) {
            boolean composed = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            Field planned = new Field(
                    field, required.indexOf(field.getName()), composed ? of(field.getMessageType(), known) : null);
            if (field.getNumber() < 16 && !field.isRequired()) {
                plan.byTag[(field.getNumber() << 3) | planned.wireType] = planned;
            }
            if (field.getNumber() < DIRECT) {
                plan.direct[field.getNumber()] = planned;
            } else {
                plan.others.put(field.getNumber(), planned);
            }
        }
        return plan;
    }

    @Nullable
    Field field(int number) {
        if (number < DIRECT) {
            return direct[number];
        }
        return others.isEmpty() ? null : others.get(number);
    }

    /// What to say of a field in another wire form than its own.
    static String mistyped(FieldDescriptor field, int wireType) {
        boolean number = switch (field.getJavaType()) {
            case INT, LONG, FLOAT, DOUBLE -> true;
            case BOOLEAN, STRING, BYTE_STRING, ENUM, MESSAGE -> false;
        };
        String found = switch (wireType) {
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> "a length-delimited value";
            case WireFormat.WIRETYPE_START_GROUP -> "a group";
            case WireFormat.WIRETYPE_FIXED32 -> "a 32-bit value";
            case WireFormat.WIRETYPE_FIXED64 -> "a 64-bit value";
            default -> "a varint";
        };
        String wanted = number ? field.getType().name().toLowerCase(Locale.ROOT) : Words.of(field);
        return "must be " + wanted + ", found " + found;
    }
}
