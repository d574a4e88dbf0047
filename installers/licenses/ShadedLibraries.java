import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Adds to `APP/sbom.cdx.json` the libraries that each JAR in `APP` contains, as components of that JAR. Maven's
/// dependency graph does not have them. Argument: `APP`.
final class ShadedLibraries {
    /// The coordinates at the end of a line of `META-INF/DEPENDENCIES`: group, artifact, type and version.
    private static final Pattern DEPENDENCY = Pattern.compile("(?m)^ +- .* ([\\w.-]+):([\\w.-]+):[\\w-]+:([\\w.-]+)$");

    /// The Shade plugin's selection, if it is all dependencies except some.
    private static final Pattern ARTIFACT_SET =
            Pattern.compile("(?s)<artifactSet>.*?<include>\\*:\\*</include>(.*?)</artifactSet>");

    private record Library(String group, String name, String version) {
        String purl() {
            return "pkg:maven/" + group + "/" + name + "@" + version;
        }
    }

    private ShadedLibraries() {}

    public static void main(String[] arguments) throws IOException {
        Path file = Path.of(arguments[0], "sbom.cdx.json");
        JsonNode sbom = JsonMapper.shared().readTree(file);
        for (JsonNode component : sbom.path("components")) {
            String group = component.get("group").asString();
            String name = component.get("name").asString();
            Path jar = file.resolveSibling(group + "." + name + ".jar");
            if (Files.exists(jar)) {
                nest((ObjectNode) component, find(jar, "META-INF/maven/" + group + "/" + name + "/"));
            }
        }
        JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValue(file, sbom);
    }

    private static void nest(ObjectNode parent, SortedSet<Library> libraries) {
        if (libraries.isEmpty()) {
            return;
        }
        ArrayNode components = parent.putArray("components");
        for (Library library : libraries) {
            components
                    .addObject()
                    .put("type", "library")
                    // A reference must be unique, and the same library may also be a JAR of its own.
                    .put("bom-ref", parent.path("bom-ref").asString("") + "|" + library.purl())
                    .put("group", library.group())
                    .put("name", library.name())
                    .put("version", library.version())
                    .put("purl", library.purl());
        }
    }

    /// @param ownPom the directory of the JAR's own POM
    private static SortedSet<Library> find(Path file, String ownPom) throws IOException {
        SortedSet<Library> libraries = new TreeSet<>(Comparator.comparing(Library::purl));
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                String name = entry.getName();
                if (name.matches("META-INF/maven/.*/pom\\.properties") && !name.startsWith(ownPom)) {
                    Properties pom = new Properties();
                    pom.load(new StringReader(read(jar, name)));
                    libraries.add(new Library(
                            pom.getProperty("groupId"), pom.getProperty("artifactId"), pom.getProperty("version")));
                }
            }
            // gRPC and Protocol Buffers are not built with Maven, so their copies have no POM.
            Matcher selection = ARTIFACT_SET.matcher(read(jar, ownPom + "pom.xml"));
            if (selection.find()) {
                DEPENDENCY
                        .matcher(read(jar, "META-INF/DEPENDENCIES"))
                        .results()
                        .map(line -> new Library(line.group(1), line.group(2), line.group(3)))
                        .filter(library -> !isExcluded(library, selection.group(1)))
                        .forEach(libraries::add);
            }
        }
        return libraries;
    }

    private static boolean isExcluded(Library library, String artifactSet) {
        return artifactSet.contains("<exclude>" + library.group() + ":" + library.name() + "</exclude>");
    }

    /// Empty if the JAR has no such entry.
    private static String read(ZipFile jar, String name) throws IOException {
        ZipEntry entry = jar.getEntry(name);
        if (entry == null) {
            return "";
        }
        try (InputStream content = jar.getInputStream(entry)) {
            return new String(content.readAllBytes(), UTF_8);
        }
    }
}
