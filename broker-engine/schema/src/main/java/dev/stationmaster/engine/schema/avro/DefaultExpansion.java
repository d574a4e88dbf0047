package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.schema.SchemaFault;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Bounds the work of validating default values. For one use.
///
/// A default of a record may omit fields, which then take their own defaults. Avro's library expands them without a
/// limit, so a schema of 3 KB can keep it busy for hours.
final class DefaultExpansion {
    private static final int VALUES_MAX = 1_000_000;
    private static final int DEPTH_MAX = 500;

    /// The definition of each name that is used as a type.
    private final IdentityHashMap<Part, Part> definitions = new IdentityHashMap<>();

    private int values;

    DefaultExpansion(Map<String, Part> defined, List<AvroGrammar.Use> uses) {
        for (AvroGrammar.Use use : uses) {
            Part definition = defined.get(defined.containsKey(use.full()) ? use.full() : use.alone());
            if (definition != null) {
                definitions.put(use.place(), definition);
            }
        }
    }

    /// @param fields those that have a default
    void check(List<Part> fields) throws SchemaFault {
        for (Part field : fields) {
            if (!fits(field.get("type"), field.get("default"), 0)) {
                String name = String.valueOf(field.text("name"));
                throw field.fault(
                        "the default of field " + name + " is recursive or expands to more than " + VALUES_MAX
                                + " values or " + DEPTH_MAX + " levels",
                        name);
            }
        }
    }

    private boolean fits(@Nullable Part written, @Nullable Part value, int depth) {
        if (++values > VALUES_MAX || depth > DEPTH_MAX) {
            return false;
        }
        if (written == null || value == null) {
            return true;
        }
        Part type = definitions.getOrDefault(written, written);
        if (type.value() instanceof List<?>) {
            return type.items().stream().allMatch(branch -> fits(branch, value, depth + 1));
        }
        if (!(value.value() instanceof Map<?, ?> entries)) {
            return value.items().stream().allMatch(item -> fits(type.get("items"), item, depth + 1));
        }
        Part fields = type.get("fields");
        if (fields == null) {
            return entries.values().stream().allMatch(entry -> fits(type.get("values"), (Part) entry, depth + 1));
        }
        for (Part field : fields.items()) {
            Part given = value.get(String.valueOf(field.text("name")));
            if (!fits(field.get("type"), given == null ? field.get("default") : given, depth + 1)) {
                return false;
            }
        }
        return true;
    }
}
