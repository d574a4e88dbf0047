package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.schema.Comparison;
import dev.stationmaster.engine.schema.Comparison.Difference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.SchemaCompatibility.Incompatibility;
import org.jspecify.annotations.Nullable;

/// What two versions of an Avro schema read of what the other wrote. The library judges; here its verdicts are put to
/// the fields that they are about.
final class ReaderChanges {
    private final List<Difference> differences = new ArrayList<>();

    /// Records may contain one another; each is compared where it comes first.
    private final Set<String> seen = new HashSet<>();

    private ReaderChanges() {}

    static Comparison between(Schema older, Schema newer) {
        ReaderChanges changes = new ReaderChanges();
        changes.compare("", older, newer);
        return new Comparison(changes.differences);
    }

    private void compare(String path, Schema older, Schema newer) {
        if (older.getType() == Schema.Type.RECORD
                && newer.getType() == Schema.Type.RECORD
                && SchemaCompatibility.schemaNameEquals(newer, older)) {
            if (seen.add(newer.getFullName())) {
                fields(path.isEmpty() ? "" : path + ".", older, newer);
            }
            return;
        }
        if (older.getType() == newer.getType() && older.getType() == Schema.Type.ARRAY) {
            compare(path, older.getElementType(), newer.getElementType());
            return;
        }
        if (older.getType() == newer.getType() && older.getType() == Schema.Type.MAP) {
            compare(path, older.getValueType(), newer.getValueType());
            return;
        }
        Optional<String> backward = problem(newer, older);
        Optional<String> forward = problem(older, newer);
        String what = path.isEmpty() ? "the top-level value" : path;
        backward.ifPresent(text -> differences.add(
                new Difference(path, true, false, what + " cannot be read from old messages: " + text)));
        forward.ifPresent(text -> differences.add(
                new Difference(path, false, true, what + " in new messages cannot be read by old readers: " + text)));
        if (backward.isEmpty() && forward.isEmpty() && older.getType() != newer.getType()) {
            differences.add(new Difference(
                    path, false, false, what + " changed type from " + name(older) + " to " + name(newer)));
        }
    }

    private void fields(String path, Schema older, Schema newer) {
        for (Schema.Field field : newer.getFields()) {
            String at = path + field.name();
            Schema.Field before = written(older, field);
            if (before != null) {
                compare(at, before.schema(), field.schema());
            } else {
                boolean lacks = !field.hasDefaultValue();
                String text = lacks
                        ? " was added without a default, so old messages cannot be read"
                        : " was added with a default";
                differences.add(new Difference(at, lacks, false, at + text));
            }
        }
        for (Schema.Field field : older.getFields()) {
            if (written(newer, field) == null) {
                String at = path + field.name();
                boolean lacks = !field.hasDefaultValue();
                String text = lacks ? " was removed, and old readers have no default for it" : " was removed";
                differences.add(new Difference(at, false, lacks, at + text));
            }
        }
    }

    /// The field that a reader's one is read from.
    private static Schema.@Nullable Field written(Schema writer, Schema.Field reader) {
        return Stream.concat(Stream.of(reader.name()), reader.aliases().stream())
                .map(writer::getField)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static Optional<String> problem(Schema reader, Schema writer) {
        try {
            return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                    .getResult()
                    .getIncompatibilities()
                    .stream()
                    .findFirst()
                    .map(ReaderChanges::text);
        } catch (AvroRuntimeException e) {
            // So it answers aliases that mean several fields.
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static String text(Incompatibility problem) {
        Schema reader = problem.getReaderFragment();
        Schema writer = problem.getWriterFragment();
        return switch (problem.getType()) {
            case NAME_MISMATCH ->
                "writer type name " + writer.getFullName() + " does not match reader type name " + reader.getFullName();
            case FIXED_SIZE_MISMATCH ->
                "writer fixed size " + writer.getFixedSize() + " does not match reader fixed size "
                        + reader.getFixedSize();
            case MISSING_ENUM_SYMBOLS -> "the reader's enum is missing the symbols " + problem.getMessage();
            case READER_FIELD_MISSING_DEFAULT_VALUE -> "reader field " + problem.getMessage() + " has no default";
            case TYPE_MISMATCH, MISSING_UNION_BRANCH ->
                "writer type " + name(writer) + " is not compatible with reader type " + name(reader);
        };
    }

    private static String name(Schema schema) {
        return switch (schema.getType()) {
            case UNION ->
                String.join(
                        " or ",
                        schema.getTypes().stream().map(ReaderChanges::name).toList());
            case RECORD, ENUM, FIXED -> schema.getName();
            default -> schema.getType().getName().toLowerCase(Locale.ROOT);
        };
    }
}
