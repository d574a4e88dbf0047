package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaLimits;
import dev.stationmaster.engine.schema.protobuf.ProtoSource.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Joins a file with those that it imports: registered schemas and what comes with protobuf. For one use.
final class ProtoLinker {
    private static final Map<String, FileDescriptor> WELL_KNOWN = Stream.of(
                    AnyProto.getDescriptor(),
                    ApiProto.getDescriptor(),
                    DescriptorProtos.getDescriptor(),
                    DurationProto.getDescriptor(),
                    EmptyProto.getDescriptor(),
                    FieldMaskProto.getDescriptor(),
                    SourceContextProto.getDescriptor(),
                    StructProto.getDescriptor(),
                    TimestampProto.getDescriptor(),
                    TypeProto.getDescriptor(),
                    WrappersProto.getDescriptor())
            .collect(Collectors.toUnmodifiableMap(FileDescriptor::getName, Function.identity()));

    private final Map<String, String> references;
    private final Map<String, FileDescriptor> linked = new HashMap<>();
    private final Set<String> open = new HashSet<>();

    ProtoLinker(Map<String, String> references) {
        this.references = references;
    }

    /// What comes with protobuf.
    static Collection<FileDescriptor> wellKnown() {
        return WELL_KNOWN.values();
    }

    static boolean isWellKnown(FileDescriptor file) {
        return WELL_KNOWN.get(file.getName()) == file;
    }

    /// @param isNew whether to apply the checks that stored texts are exempt from
    FileDescriptor link(String text, boolean isNew) throws SchemaFault {
        return link("schema.proto", text, isNew);
    }

    /// Names of the registered schemas that were imported so far, directly or indirectly.
    Set<String> importedSchemas() {
        return linked.keySet();
    }

    private FileDescriptor link(String name, String text, boolean isNew) throws SchemaFault {
        ProtoSource source = new ProtoSource(text);
        if (isNew) {
            SchemaLimits.check("the schema defines", source.typeCount(), "types", SchemaLimits.TYPES_MAX);
        }
        ProtoFileElement file = source.parse();
        ProtoOptions options = new ProtoOptions(source);
        ProtoTranslation translation = new ProtoTranslation(file, options);
        FileDescriptorProto.Builder proto = translation.translate(name);
        List<FileDescriptor> imports = new ArrayList<>();
        for (String path : file.getPublicImports()) {
            proto.addPublicDependency(imports.size());
            imports.add(imported(path, source));
        }
        for (String path : file.getImports()) {
            imports.add(imported(path, source));
        }
        for (String path : file.getWeakImports()) {
            imports.add(imported(path, source));
        }
        if (isNew) {
            refuseDuplicates(file, imports, source);
        }
        imports.forEach(each -> proto.addDependency(each.getName()));
        try {
            FileDescriptor built = FileDescriptor.buildFrom(proto.build(), imports.toArray(FileDescriptor[]::new));
            options.checkOwn(new KnownTypes(built).extensions());
            if (isNew) {
                new ProtocChecks(built, translation).run();
            }
            return built;
        } catch (DescriptorValidationException e) {
            throw fault(e, translation);
        }
    }

    /// @param imports in the order public, plain, weak
    private static void refuseDuplicates(ProtoFileElement file, List<FileDescriptor> imports, ProtoSource source)
            throws SchemaFault {
        List<String> paths = Stream.of(file.getPublicImports(), file.getImports(), file.getWeakImports())
                .flatMap(List::stream)
                .toList();
        Map<FileDescriptor, String> seen = new HashMap<>();
        for (int i = 0; i < paths.size(); i++) {
            String path = paths.get(i);
            String other = seen.putIfAbsent(imports.get(i), path);
            if (other != null) {
                throw source.ofImport(path)
                        .fault(
                                other.equals(path)
                                        ? "import \"" + path + "\" is listed twice"
                                        : "imports \"" + other + "\" and \"" + path + "\" both resolve to schema "
                                                + bare(imports.get(i).getName())
                                                + "; register each file under its path, such as " + qualifiedName(path),
                                path);
            }
        }
    }

    private static SchemaFault fault(DescriptorValidationException e, ProtoTranslation translation) {
        String words = e.getDescription().replace("\"", "");
        ProtoTranslation.Name name = translation.name(e.getProblemSymbolName());
        for (FileDescriptor file : wellKnown()) {
            // The commonest fault of all.
            if (file.getMessageTypes().stream()
                    .anyMatch(type -> words.equals(type.getFullName() + " is not defined."))) {
                return name.place()
                        .fault(
                                words.substring(0, words.length() - 1) + "; add import \"" + file.getName() + "\"",
                                name.shown());
            }
        }
        return name.place().fault(words.endsWith(".") ? words.substring(0, words.length() - 1) : words, name.shown());
    }

    private FileDescriptor imported(String path, ProtoSource source) throws SchemaFault {
        FileDescriptor wellKnown = WELL_KNOWN.get(path);
        if (wellKnown != null) {
            return wellKnown;
        }
        String name = schemaName(path);
        FileDescriptor known = linked.get(name);
        if (known != null) {
            return known;
        }
        Place place = source.ofImport(path);
        if (name == null) {
            throw place.fault(
                    "import \"" + path + "\" not found; register that file first, as schema " + qualifiedName(path),
                    path);
        }
        if (!open.add(name)) {
            throw place.fault("import cycle: " + path + " imports itself, directly or indirectly", path);
        }
        try {
            FileDescriptor file = link(name + ".proto", references.getOrDefault(name, ""), false);
            linked.put(name, file);
            return file;
        } catch (SchemaFault e) {
            String where = e.line() == 0 ? "" : " at line " + e.line();
            throw place.fault("error in imported file " + path + where + ": " + e.getMessage(), path);
        } finally {
            open.remove(name);
        }
    }

    /// The registered schema that an import means. Schema names have no slashes or capitals, so
    /// `Shop/types/money.proto`
    /// is the first that exists of `shop.types.money`, `types.money` and `money`, each with or without `.proto`.
    private @Nullable String schemaName(String path) {
        String rest = path.toLowerCase(Locale.ROOT);
        // Trying the suffixes that are longer than any name would take quadratic time.
        int longest =
                references.keySet().stream().mapToInt(String::length).max().orElse(0) + ".proto".length();
        rest = rest.substring(rest.lastIndexOf('/', rest.length() - longest - 1) + 1);
        while (true) {
            String dotted = rest.replace('/', '.');
            for (String name : List.of(dotted, bare(dotted))) {
                if (references.containsKey(name)) {
                    return name;
                }
            }
            int slash = rest.indexOf('/');
            if (slash < 0) {
                return null;
            }
            rest = rest.substring(slash + 1);
        }
    }

    private static String qualifiedName(String path) {
        return bare(path.toLowerCase(Locale.ROOT).replaceFirst("^[./]+", "")).replace('/', '.');
    }

    private static String bare(String path) {
        return path.endsWith(".proto") ? path.substring(0, path.length() - ".proto".length()) : path;
    }
}
