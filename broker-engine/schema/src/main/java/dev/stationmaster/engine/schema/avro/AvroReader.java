package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.schema.SchemaFault;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// Reads a schema, with those of the registered ones whose types it names. For one use.
final class AvroReader {
    private static final Pattern TWICE = Pattern.compile("(?s)Can't redefine: (\\S+)");
    private static final Pattern DEFAULT = Pattern.compile("(?s)Invalid default for field (\\S+): (.*) not an? .*");

    private final Map<String, String> references;
    private final Set<String> open = new HashSet<>();
    private final Set<String> included = new HashSet<>();

    /// Full names of the types that the parser has read.
    private final Set<String> knownTypes = new HashSet<>();

    /// Full names of the types in each of the references that were searched, by schema name.
    private final Map<String, Set<String>> typesBySchema = new HashMap<>();

    private final Schema.Parser parser = new Schema.Parser(NameValidator.STRICT_VALIDATOR);

    AvroReader(Map<String, String> references) {
        this.references = references;
    }

    Schema read(String text) throws SchemaFault {
        AvroGrammar grammar = new AvroGrammar(Part.read(text));
        for (AvroGrammar.Use use : grammar.missing()) {
            if (!isKnown(use)) {
                include(use);
            }
        }
        try {
            Schema schema = parser.parse(text);
            knownTypes.addAll(grammar.defined().keySet());
            return schema;
        } catch (RuntimeException e) {
            // Some faults the library tells of, into others it just runs.
            throw fault(String.valueOf(e.getMessage()), grammar);
        }
    }

    /// Names of the registered schemas that were read so far, directly or indirectly.
    Set<String> includedSchemas() {
        return included;
    }

    private boolean isKnown(AvroGrammar.Use use) {
        return knownTypes.contains(use.full()) || knownTypes.contains(use.alone());
    }

    /// Reads the schema that defines a type, before the one that names it.
    private void include(AvroGrammar.Use use) throws SchemaFault {
        String name = definer(use);
        if (name == null) {
            throw use.place()
                    .fault(
                            "type " + use.alone() + " is not defined in this schema or in any registered schema",
                            use.field());
        }
        if (!open.add(name)) {
            throw use.place()
                    .fault(
                            "circular reference: schema " + name + ", which defines " + use.alone()
                                    + ", depends on this schema",
                            use.field());
        }
        try {
            read(references.getOrDefault(name, ""));
        } catch (SchemaFault e) {
            String where = e.line() == 0 ? "" : " at line " + e.line();
            throw use.place()
                    .fault(
                            "error in referenced schema " + name + " (which defines " + use.alone() + ")" + where + ": "
                                    + e.getMessage(),
                            use.field());
        }
        open.remove(name);
        included.add(name);
    }

    private @Nullable String definer(AvroGrammar.Use use) {
        for (String wanted : new String[] {use.full(), use.alone()}) {
            for (Map.Entry<String, String> reference : references.entrySet()) {
                // Most can be passed over without reading them.
                if (reference.getValue().contains(wanted.substring(wanted.lastIndexOf('.') + 1))
                        && typesBySchema
                                .computeIfAbsent(reference.getKey(), _ -> definedTypes(reference.getValue()))
                                .contains(wanted)) {
                    return reference.getKey();
                }
            }
        }
        return null;
    }

    private static Set<String> definedTypes(String text) {
        try {
            return Set.copyOf(new AvroGrammar(Part.read(text)).defined().keySet());
        } catch (SchemaFault e) {
            // A faulty schema defines nothing.
            return Set.of();
        }
    }

    private static SchemaFault fault(String problem, AvroGrammar grammar) {
        Matcher twice = TWICE.matcher(problem);
        Part type = twice.matches() ? grammar.defined().get(twice.group(1)) : null;
        if (type != null) {
            return type.fault("type " + twice.group(1) + " is already defined", twice.group(1));
        }
        Matcher value = DEFAULT.matcher(problem);
        Part field = value.matches() ? grammar.fields().get(value.group(1)) : null;
        if (field != null) {
            Part place = field.get("default");
            String text = "invalid default for field " + value.group(1) + ": " + value.group(2)
                    + " does not match the field's type";
            return (place == null ? field : place).fault(text, value.group(1));
        }
        return new SchemaFault("failed to parse the schema: " + problem, 0, 0, "");
    }
}
