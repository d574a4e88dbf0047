import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Writes `APP/THIRD-PARTY.txt` from what an image holds, and fails if a file has no entry or no license text.
/// Arguments: `LICENSES IMAGE APP RUNTIME`, where the first is the directory of `components.json` and `texts`.
///
/// The libraries come from the SBOM, and everything else from `components.json`; see packaging.md.
final class ThirdPartyList {
    private static final String OWN_GROUP = "dev.stationmaster";

    /// The entries of a JAR that its own license may not cover.
    private static final Pattern BUNDLED =
            Pattern.compile("!/(META-INF/maven/.*/pom\\.properties|.*\\.(so|dll|dylib|jnilib|exe|jar|ttf|otf|woff2?)"
                    + "|(.*/)?(shaded?|repackaged|third_party|thirdparty|vendor)/.*\\.class)$");

    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)!/(META-INF/)?(licenses?/.*|[^/]*(licen[cs]e|notice|copying)[^/]*)(?<!\\.class)$");

    /// The license of the JAR itself, unlike a notice or the license of something that it bundles.
    private static final Pattern MAIN_LICENSE = Pattern.compile("(?i)!/(META-INF/)?licen[cs]e(\\.txt|\\.md)?$");

    private final Path texts;
    private final JsonNode catalog;
    private final ImageContents contents;
    private final ListText list = new ListText();
    private final Set<String> covered = new HashSet<>();
    private final Set<String> problems = new TreeSet<>();

    private ThirdPartyList(Path licenses, ImageContents contents) {
        this.texts = licenses.resolve("texts");
        this.catalog = JsonMapper.shared().readTree(licenses.resolve("components.json"));
        this.contents = contents;
    }

    public static void main(String[] arguments) throws IOException {
        Path licenses = Path.of(arguments[0]);
        Path app = Path.of(arguments[2]);
        ThirdPartyList generator =
                new ThirdPartyList(licenses, new ImageContents(Path.of(arguments[1]), app, Path.of(arguments[3])));
        generator.addAll(JsonMapper.shared().readTree(app.resolve("sbom.cdx.json")));
        if (!generator.problems.isEmpty()) {
            generator.problems.forEach(System.err::println);
            System.err.println("Add what is missing to " + licenses.resolve("components.json"));
            System.exit(1);
        }
        Files.writeString(app.resolve("THIRD-PARTY.txt"), generator.list.text());
    }

    private void addAll(JsonNode sbom) throws IOException {
        strings(catalog.path("ownFiles")).forEach(glob -> covered.addAll(contents.matching(glob)));
        for (JsonNode component : catalog.path("components")) {
            addComponent(component);
        }
        addLibrary(sbom.at("/metadata/component"));
        for (JsonNode library : sbom.path("components")) {
            addLibrary(library);
        }
        for (String name : contents.names()) {
            boolean needsEntry = !name.contains(ImageContents.IN_JAR)
                    || BUNDLED.matcher(name).find();
            if (needsEntry && !covered.contains(name)) {
                problems.add("No license entry for " + name.replaceFirst("[^/]*\\.class$", ""));
            }
        }
    }

    private void addComponent(JsonNode component) throws IOException {
        List<String> files = strings(component.path("files")).stream()
                .flatMap(glob -> contents.matching(glob).stream())
                .toList();
        if (files.isEmpty()) {
            return;
        }
        covered.addAll(files);
        String name = component.get("name").asString();
        List<String> licenseTexts = read(name, strings(component.path("texts")));
        if (licenseTexts.isEmpty()) {
            problems.add("No license text for " + name);
        }
        list.add(
                name,
                List.of(
                        Map.entry("License", component.get("license").asString()),
                        Map.entry("Source", component.get("source").asString()),
                        Map.entry("Note", component.path("note").asString(""))),
                licenseTexts);
    }

    private void addLibrary(JsonNode library) throws IOException {
        String group = library.path("group").asString("");
        String artifact = library.path("name").asString("");
        boolean isOwn = group.equals(OWN_GROUP);
        String file = (isOwn ? "" : group + ".") + artifact + ".jar";
        String jar = "app/" + file;
        List<String> entries = contents.under(jar + ImageContents.IN_JAR);
        if (entries.isEmpty()) {
            return;
        }
        covered.add(jar);
        covered.add(jar + "!/META-INF/maven/" + group + "/" + artifact + "/pom.properties");
        if (isOwn) {
            return;
        }
        List<String> licenses = library.path("licenses")
                .valueStream()
                .map(ThirdPartyList::licenseName)
                .toList();
        List<String> sources = catalogTexts(file, licenses);
        if (sources.isEmpty() && entries.stream().noneMatch(MAIN_LICENSE.asPredicate())) {
            problems.add("No license text for " + jar + " " + licenses);
        }
        entries.stream().filter(LEGAL_FILE.asPredicate()).forEach(sources::add);
        List<String> shaded = library.path("components")
                .valueStream()
                .map(ThirdPartyList::title)
                .toList();
        list.add(
                title(library),
                List.of(
                        Map.entry("License", String.join(", ", licenses)),
                        Map.entry("Source", sourceUrl(library)),
                        Map.entry("Includes", String.join("\n    ", shaded))),
                read(jar, sources));
    }

    private static String title(JsonNode library) {
        return "%s:%s %s"
                .formatted(
                        library.get("group").asString(),
                        library.get("name").asString(),
                        library.get("version").asString());
    }

    private List<String> catalogTexts(String jar, List<String> licenses) {
        List<String> sources = new ArrayList<>();
        licenses.stream()
                .map(catalog.path("standardTexts")::path)
                .filter(JsonNode::isString)
                .forEach(text -> sources.add(text.asString()));
        catalog.path("libraryTexts").forEachEntry((glob, added) -> {
            if (ImageContents.matcher(glob).test(jar)) {
                sources.addAll(strings(added));
            }
        });
        return sources;
    }

    /// @param sources each a file or directory in `texts`, or a glob of JAR entries
    private List<String> read(String owner, List<String> sources) throws IOException {
        List<String> all = new ArrayList<>();
        for (String source : sources) {
            List<String> found = source.contains(ImageContents.IN_JAR) ? readEntries(source) : readFiles(source);
            if (found.isEmpty() || found.stream().anyMatch(String::isBlank)) {
                problems.add("The license text " + source + " of " + owner + " is missing or empty");
            }
            all.addAll(found);
        }
        return all;
    }

    private List<String> readEntries(String glob) throws IOException {
        List<String> found = new ArrayList<>();
        for (String entry : contents.matching(glob)) {
            found.add(contents.readEntry(entry));
        }
        return found;
    }

    private List<String> readFiles(String name) throws IOException {
        List<String> found = new ArrayList<>();
        if (Files.exists(texts.resolve(name))) {
            try (Stream<Path> files = Files.walk(texts.resolve(name))) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    found.add(Files.readString(file));
                }
            }
        }
        return found;
    }

    private static String licenseName(JsonNode choice) {
        return Stream.of("/expression", "/license/id", "/license/name")
                .map(choice::at)
                .filter(JsonNode::isString)
                .map(JsonNode::asString)
                .findFirst()
                .orElse("unknown");
    }

    /// The directory that has the library's source JAR.
    private static String sourceUrl(JsonNode library) {
        return "https://repo.maven.apache.org/maven2/%s/%s/%s/"
                .formatted(
                        library.get("group").asString().replace('.', '/'),
                        library.get("name").asString(),
                        library.get("version").asString());
    }

    private static List<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }
}
