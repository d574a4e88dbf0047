package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.Comparison.Difference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// What two versions of a message make of one another's bytes.
///
/// Source: https://protobuf.dev/programming-guides/proto3/#updating. Beyond it, a value that its reader gets as another
/// one, or not at all though both name it, counts as unreadable.
final class WireChanges {
    private final List<Difference> differences = new ArrayList<>();

    /// Messages may contain one another; a pair is compared where it comes first.
    private record Pair(Descriptor older, Descriptor newer) {}

    private final Set<Pair> seen = new HashSet<>();

    private final boolean checksReserved;

    private WireChanges(boolean checksReserved) {
        this.checksReserved = checksReserved;
    }

    /// Compares the top-level enums of two files by name.
    static Comparison betweenEnums(FileDescriptor older, FileDescriptor newer, boolean checksReserved) {
        WireChanges changes = new WireChanges(checksReserved);
        for (EnumDescriptor before : older.getEnumTypes()) {
            EnumDescriptor after = newer.findEnumTypeByName(before.getName());
            if (after == null) {
                changes.add(before.getName(), true, false, "enum " + before.getName() + " was removed");
            } else {
                changes.values(before.getName(), before, after);
            }
        }
        return new Comparison(changes.differences);
    }

    static Comparison between(Descriptor older, Descriptor newer, boolean checksReserved) {
        WireChanges changes = new WireChanges(checksReserved);
        changes.compare("", older, newer);
        return new Comparison(changes.differences);
    }

    private void add(String field, boolean breaksBackward, boolean breaksForward, String text) {
        differences.add(new Difference(field, breaksBackward, breaksForward, text));
    }

    private void compare(String path, Descriptor older, Descriptor newer) {
        if (!seen.add(new Pair(older, newer))) {
            return;
        }
        for (FieldDescriptor field : newer.getFields()) {
            FieldDescriptor before = older.findFieldByNumber(field.getNumber());
            String at = path + field.getName();
            if (before == null) {
                added(at, older.findFieldByName(field.getName()), field);
            } else {
                changed(at, before, field);
            }
        }
        for (FieldDescriptor field : older.getFields()) {
            // One that only got another number was told of above.
            if (newer.findFieldByNumber(field.getNumber()) == null && newer.findFieldByName(field.getName()) == null) {
                String at = path + field.getName();
                add(
                        at,
                        false,
                        field.isRequired(),
                        at + " was removed"
                                + (field.isRequired() ? ", but old readers require it" : "; new readers ignore it"));
            }
        }
        choices(path, older, newer);
        Map<String, Integer> numbers = new LinkedHashMap<>();
        newer.getFields().forEach(field -> numbers.put(field.getName(), field.getNumber()));
        reservations(path, newer.getName(), Reservations.of(older), Reservations.of(newer), numbers);
    }

    /// A reservation stands for data that versions before the older one wrote. Removing it counts as breaking too,
    /// because the version after could then reuse it unnoticed.
    ///
    /// @param path `""` or ending in a dot
    /// @param numbers of the newer version's fields or enum values, by name
    private void reservations(
            String path, String type, Reservations older, Reservations newer, Map<String, Integer> numbers) {
        if (!checksReserved) {
            return;
        }
        int countBefore = differences.size();
        Set<String> reservedNames = new HashSet<>(older.names());
        numbers.forEach((name, number) -> {
            if (older.contains(number)) {
                add(path + name, true, true, path + name + " reuses reserved number " + number);
            } else if (reservedNames.contains(name)) {
                add(path + name, true, true, path + name + " reuses a reserved name");
            }
        });
        if (differences.size() > countBefore) {
            return;
        }
        String at = path.isEmpty() ? "" : path.substring(0, path.length() - 1);
        for (FieldNumbers.Range range : older.ranges()) {
            if (!newer.covers(range)) {
                add(at, true, true, type + " no longer has \"reserved " + range + "\"");
            }
        }
        newer.names().forEach(reservedNames::remove);
        reservedNames.stream()
                .sorted()
                .forEach(name -> add(at, true, true, type + " no longer reserves the name " + name));
    }

    private void added(String at, @Nullable FieldDescriptor before, FieldDescriptor field) {
        if (before != null) {
            add(
                    at,
                    true,
                    true,
                    at + " changed its field number from " + before.getNumber() + " to " + field.getNumber()
                            + "; its value is lost");
        } else if (field.isRequired()) {
            add(at, true, false, at + " was added as a required field, which old messages do not have");
        } else {
            add(at, false, false, at + " was added; old readers ignore it");
        }
    }

    private void changed(String at, FieldDescriptor before, FieldDescriptor field) {
        if (!before.getName().equals(field.getName())) {
            FieldDescriptor namesake = before.getContainingType().findFieldByName(field.getName());
            if (namesake != null || field.getContainingType().findFieldByName(before.getName()) != null) {
                add(
                        at,
                        true,
                        true,
                        at + " uses the former field number of " + before.getName()
                                + "; readers would confuse the two fields");
                return;
            }
            add(at, false, false, at + " was renamed from " + before.getName() + "; this affects only the JSON form");
        }
        if (before.isRequired() != field.isRequired()) {
            String text =
                    field.isRequired() ? " is now required" : " is no longer required, but old readers require it";
            add(at, field.isRequired(), before.isRequired(), at + text);
        }
        if (before.isRepeated() != field.isRepeated()) {
            // One value is a list of one; of a list the last one is kept, or none when the list is packed.
            String text = field.isRepeated()
                    ? " is now repeated; old readers keep at most one value"
                    : " is no longer repeated; new readers keep at most one value";
            add(at, before.isRepeated(), field.isRepeated(), at + text);
        }
        boolean composed = before.getJavaType() == JavaType.MESSAGE && field.getJavaType() == JavaType.MESSAGE;
        if (composed && before.getType() == field.getType()) {
            compare(at + ".", before.getMessageType(), field.getMessageType());
            return;
        }
        boolean backward = reads(before, field);
        boolean forward = reads(field, before);
        if (!backward || !forward) {
            add(at, !backward, !forward, at + " changed type from " + name(before) + " to " + name(field));
        } else if (before.getJavaType() == JavaType.ENUM && field.getJavaType() == JavaType.ENUM) {
            values(at, before.getEnumType(), field.getEnumType());
        } else if (before.getType() != field.getType()) {
            add(
                    at,
                    false,
                    false,
                    at + " changed type from " + name(before) + " to " + name(field)
                            + "; the wire format is compatible, but out-of-range values are truncated");
        }
    }

    /// Whether the reader gets from the writer's bytes what was meant.
    private static boolean reads(FieldDescriptor writer, FieldDescriptor reader) {
        return switch (reader.getType()) {
            case BOOL -> writer.getType() == FieldDescriptor.Type.BOOL;
            // The other way round they may be no UTF-8.
            case BYTES -> writer.getJavaType() == JavaType.BYTE_STRING || writer.getJavaType() == JavaType.STRING;
            default -> form(writer).equals(form(reader));
        };
    }

    private static String form(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> "varint";
            case SINT32, SINT64 -> "zigzag";
            case FIXED32, SFIXED32 -> "4 bytes";
            case FIXED64, SFIXED64 -> "8 bytes";
            case DOUBLE, FLOAT, STRING, BYTES, MESSAGE, GROUP -> field.getType().name();
        };
    }

    private static String name(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getName();
            case ENUM -> field.getEnumType().getName();
            default ->
                field.getType().toProto().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
        };
    }

    /// Readers of proto3 keep a value that they do not know as its number, those of proto2 drop it.
    private void values(String at, EnumDescriptor before, EnumDescriptor after) {
        Set<Integer> numbers = new TreeSet<>();
        before.getValues().forEach(value -> numbers.add(value.getNumber()));
        after.getValues().forEach(value -> numbers.add(value.getNumber()));
        for (int number : numbers) {
            EnumValueDescriptor was = before.findValueByNumber(number);
            EnumValueDescriptor is = after.findValueByNumber(number);
            if (was == null && is != null) {
                boolean lost = before.isClosed();
                add(
                        at,
                        false,
                        lost,
                        at + " has a new enum value " + is.getName() + ", which old readers "
                                + (lost ? "drop" : "read as " + number));
            } else if (is == null && was != null) {
                boolean lost = after.isClosed();
                add(
                        at,
                        lost,
                        false,
                        at + " no longer has the enum value " + was.getName() + ", which new readers "
                                + (lost ? "drop" : "read as " + number));
            }
        }
        Map<String, Integer> byName = new LinkedHashMap<>();
        after.getValues().forEach(value -> byName.put(value.getName(), value.getNumber()));
        reservations(at + ".", after.getName(), Reservations.of(before), Reservations.of(after), byName);
    }

    /// Of the fields of a choice a reader keeps the last one only.
    private void choices(String path, Descriptor older, Descriptor newer) {
        for (OneofDescriptor choice : newer.getRealOneofs()) {
            if (loses(older, choice)) {
                add(
                        path + choice.getName(),
                        true,
                        false,
                        path + choice.getName()
                                + " is now a oneof; if an old message sets several of its fields, only the last is kept");
            }
        }
        for (OneofDescriptor choice : older.getRealOneofs()) {
            if (loses(newer, choice)) {
                add(
                        path + choice.getName(),
                        false,
                        true,
                        path + choice.getName()
                                + " is no longer a oneof; if a new message sets several of its fields, old readers keep only the last");
            }
        }
    }

    private static boolean loses(Descriptor writer, OneofDescriptor choice) {
        List<FieldDescriptor> written = new ArrayList<>();
        for (FieldDescriptor field : choice.getFields()) {
            FieldDescriptor other = writer.findFieldByNumber(field.getNumber());
            if (other != null) {
                written.add(other);
            }
        }
        return written.size() > 1
                && (written.getFirst().getRealContainingOneof() == null
                        || written.stream()
                                        .map(FieldDescriptor::getRealContainingOneof)
                                        .distinct()
                                        .count()
                                > 1);
    }
}
