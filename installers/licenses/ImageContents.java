import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// What an image holds, by names that are the same on all systems: `app/FILE`, `app/JAR!/ENTRY`, `runtime/FILE`,
/// `module/NAME` for a module of the runtime, and `image/FILE` for the rest.
final class ImageContents {
    static final String IN_JAR = "!/";

    /// The file of each name; for an entry, its JAR.
    private final SortedMap<String, Path> files = new TreeMap<>();

    ImageContents(Path image, Path app, Path runtime) throws IOException {
        try (Stream<Path> all = Files.walk(image)) {
            for (Path file : all.filter(path -> !Files.isDirectory(path)).toList()) {
                if (file.startsWith(app)) {
                    addAppFile(name("app/", app, file), file);
                } else {
                    files.put(
                            file.startsWith(runtime) ? name("runtime/", runtime, file) : name("image/", image, file),
                            file);
                }
            }
        }
        addModules(runtime.resolve("release"));
    }

    List<String> names() {
        return List.copyOf(files.keySet());
    }

    /// The names that start with a prefix.
    List<String> under(String prefix) {
        return List.copyOf(files.subMap(prefix, prefix + Character.MAX_VALUE).keySet());
    }

    /// @param glob in the syntax of [java.nio.file.FileSystem#getPathMatcher], without nested groups
    static Predicate<String> matcher(String glob) {
        var matcher = FileSystems.getDefault().getPathMatcher("glob:" + glob);
        return name -> matcher.matches(Path.of(name));
    }

    /// The names that a glob matches.
    List<String> matching(String glob) {
        return under(glob.split("[*{?\\[]", 2)[0]).stream()
                .filter(matcher(glob))
                .toList();
    }

    String readEntry(String name) throws IOException {
        try (ZipFile jar = new ZipFile(files.get(name).toFile());
                InputStream entry = jar.getInputStream(jar.getEntry(name.split(IN_JAR, 2)[1]))) {
            return new String(entry.readAllBytes(), UTF_8);
        }
    }

    private void addAppFile(String name, Path file) throws IOException {
        files.put(name, file);
        if (name.endsWith(".jar")) {
            try (ZipFile jar = new ZipFile(file.toFile())) {
                jar.stream()
                        .filter(entry -> !entry.isDirectory())
                        .map(ZipEntry::getName)
                        .forEach(entry -> files.put(name + IN_JAR + entry, file));
            }
        }
    }

    private void addModules(Path release) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(release)) {
            properties.load(reader);
        }
        for (String module : properties.getProperty("MODULES").replace("\"", "").split(" ")) {
            files.put("module/" + module, release);
        }
    }

    private static String name(String prefix, Path directory, Path file) {
        return prefix + directory.relativize(file).toString().replace('\\', '/');
    }
}
