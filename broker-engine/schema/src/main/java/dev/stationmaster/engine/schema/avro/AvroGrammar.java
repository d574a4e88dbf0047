package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// One walk over the text of a schema: finds what is at fault, with its place, and which names it defines and uses.
///
/// It refuses what Avro's library refuses, and types that no message could ever fit.
final class AvroGrammar {
    private static final Set<String> PRIMITIVES =
            Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");
    private static final Set<String> COMPLEX = Set.of("record", "error", "enum", "array", "map", "fixed");
    private static final Set<String> ORDERS = Set.of("ascending", "descending", "ignore");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /// @param alone the name as it is written, which counts when there is none of that name in the same namespace
    record Use(String full, String alone, String field, Part place) {}

    private final Map<String, Part> defined = new HashMap<>();
    private final Map<String, Part> fields = new LinkedHashMap<>();
    private final List<Use> uses = new ArrayList<>();
    private final List<Part> defaulted = new ArrayList<>();
    private int widestUnion;

    AvroGrammar(Part schema) throws SchemaFault {
        type(schema, "", "");
        new DefaultExpansion(defined, uses).check(defaulted);
    }

    void checkLimits() throws SchemaFault {
        SchemaLimits.check("the schema defines", defined.size(), "types", SchemaLimits.TYPES_MAX);
        SchemaLimits.check("a union has", widestUnion, "branches", SchemaLimits.UNION_BRANCHES_MAX);
    }

    /// Where each type is defined, by full name.
    Map<String, Part> defined() {
        return defined;
    }

    /// The last field of each bare name.
    Map<String, Part> fields() {
        return fields;
    }

    /// Names of types that the text itself does not define.
    List<Use> missing() {
        return uses.stream()
                .filter(use -> !defined.containsKey(use.full) && !defined.containsKey(use.alone))
                .toList();
    }

    /// @param path of the field whose type it is
    private void type(Part type, String namespace, String path) throws SchemaFault {
        String name = type.text();
        if (name != null) {
            named(type, name, namespace, path);
        } else if (type.value() instanceof List<?>) {
            union(type, namespace, path);
        } else if (type.value() instanceof Map<?, ?>) {
            composed(type, namespace, path);
        } else {
            throw type.fault("a type must be a string, an array or an object", path);
        }
    }

    private void named(Part type, String name, String namespace, String path) throws SchemaFault {
        if (COMPLEX.contains(name)) {
            throw type.fault(
                    "type " + name + " must be declared as a nested object: \"type\": {\"type\": \"" + name
                            + "\", ...}",
                    path);
        }
        if (!PRIMITIVES.contains(name)) {
            uses.add(new Use(full(name, namespace), name, path, type));
        }
    }

    private void union(Part type, String namespace, String path) throws SchemaFault {
        if (type.items().isEmpty()) {
            throw type.fault("a union must have at least one branch", path);
        }
        widestUnion = Math.max(widestUnion, type.items().size());
        Set<String> seen = new HashSet<>();
        for (Part branch : type.items()) {
            if (branch.value() instanceof List<?>) {
                throw branch.fault("a union cannot directly contain another union", path);
            }
            type(branch, namespace, path);
            String kind = branch.text() != null ? branch.text() : branch.text("type");
            if (kind != null
                    && (PRIMITIVES.contains(kind) || kind.equals("array") || kind.equals("map"))
                    && !seen.add(kind)) {
                throw branch.fault("duplicate type in union: " + kind, path);
            }
        }
    }

    private void composed(Part type, String namespace, String path) throws SchemaFault {
        String kind = type.text("type");
        if (kind == null) {
            throw type.fault("\"type\" is missing or is not a string", path);
        }
        switch (kind) {
            case "record", "error" -> record(type, namespace, path);
            case "enum" -> choice(type, namespace, path);
            case "fixed" -> {
                define(type, namespace, path);
                Part size = type.get("size");
                if (size == null
                        || !(size.value() instanceof Part.Literal literal)
                        || !literal.written().matches("\\d{1,9}")) {
                    throw (size == null ? type : size)
                            .fault("a fixed type requires a non-negative integer \"size\"", path);
                }
            }
            case "array" -> type(needed(type, "items", kind, path), namespace, path);
            case "map" -> type(needed(type, "values", kind, path), namespace, path);
            default -> {
                if (!PRIMITIVES.contains(kind)) {
                    Part word = needed(type, "type", kind, path);
                    throw word.fault(
                            "unknown type " + kind + "; to refer to a named type, write \"" + kind
                                    + "\" instead of an object",
                            path);
                }
            }
        }
    }

    private static Part needed(Part type, String part, String kind, String path) throws SchemaFault {
        Part found = type.get(part);
        if (found == null) {
            throw type.fault(kind + " is missing the attribute \"" + part + "\"", path);
        }
        return found;
    }

    private void record(Part type, String outer, String path) throws SchemaFault {
        String full = define(type, outer, path);
        String namespace = full.substring(0, Math.max(0, full.lastIndexOf('.')));
        Part list = needed(type, "fields", "record", path);
        if (!(list.value() instanceof List<?>)) {
            throw list.fault("\"fields\" must be an array", path);
        }
        Set<String> seen = new HashSet<>();
        for (Part field : list.items()) {
            String name = name(field, "field", path);
            String at = path.isEmpty() ? name : path + "." + name;
            if (!seen.add(name)) {
                throw field.fault("duplicate field " + name, at);
            }
            fields.put(name, field);
            if (field.get("default") != null) {
                defaulted.add(field);
            }
            Part order = field.get("order");
            if (order != null && (order.text() == null || !ORDERS.contains(order.text()))) {
                throw order.fault("\"order\" must be ascending, descending or ignore", at);
            }
            type(needed(field, "type", "field " + name, at), namespace, at);
        }
    }

    private void choice(Part type, String namespace, String path) throws SchemaFault {
        define(type, namespace, path);
        Part list = needed(type, "symbols", "enum", path);
        if (list.items().isEmpty()) {
            throw list.fault("\"symbols\" must be a non-empty array", path);
        }
        Set<String> symbols = new HashSet<>();
        for (Part symbol : list.items()) {
            String name = symbol.text();
            if (name == null || !NAME.matcher(name).matches()) {
                throw symbol.fault(
                        "enum symbols must be strings of letters, digits and underscores, and must not start with a digit",
                        path);
            }
            if (!symbols.add(name)) {
                throw symbol.fault("duplicate enum symbol " + name, path);
            }
        }
        Part value = type.get("default");
        if (value != null && (value.text() == null || !symbols.contains(value.text()))) {
            throw value.fault("the enum default must be one of its symbols", path);
        }
    }

    /// @return the full name
    private String define(Part type, String outer, String path) throws SchemaFault {
        String name = type.text("name");
        String namespace = type.text("namespace");
        String full = full(name == null ? "" : name, namespace == null ? outer : namespace);
        for (String word : full.split("\\.", -1)) {
            check(type, word, type.text("type") + "", path);
        }
        if (PRIMITIVES.contains(full.substring(full.lastIndexOf('.') + 1))) {
            throw type.fault(name + " is a primitive type and cannot be used as a type name", path);
        }
        defined.put(full, type);
        return full;
    }

    private static String name(Part part, String what, String path) throws SchemaFault {
        String name = part.text("name");
        check(part, name, what, path);
        return String.valueOf(name);
    }

    private static void check(Part part, @Nullable String name, String what, String path) throws SchemaFault {
        if (name == null || name.isEmpty()) {
            throw part.fault(what + " is missing the attribute \"name\"", path);
        }
        if (!NAME.matcher(name).matches()) {
            Part place = part.get("name");
            throw (place == null ? part : place)
                    .fault(
                            "invalid name " + name
                                    + ": use only letters, digits and underscores, and do not start with a digit",
                            name);
        }
    }

    private static String full(String name, String namespace) {
        return namespace.isEmpty() || name.contains(".") ? name : namespace + "." + name;
    }
}
