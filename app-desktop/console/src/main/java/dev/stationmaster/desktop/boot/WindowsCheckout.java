package dev.stationmaster.desktop.boot;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The build steps of `stationmaster.cmd` that a batch file cannot do: comparing file times and converting encodings.
/// It runs in the checkout's root with only this module on the class path, so it uses nothing but the JDK.
public final class WindowsCheckout {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    private final Path root;
    private final Charset codePage;
    private final Path classes;

    /// The class path as an argument file of `java`. Its time is that of the start of the build.
    private final Path argumentFile;

    /// @param codePage the encoding in which `java` reads an argument file
    WindowsCheckout(Path root, Charset codePage) {
        this.root = root;
        this.codePage = codePage;
        this.classes = root.resolve("app-desktop/console/target/classes");
        this.argumentFile = root.resolve("target/run-windows.args");
    }

    /// `is-current` exits with 1 if a build is needed; `record-build` follows a build.
    public static void main(String[] arguments) {
        WindowsCheckout checkout = new WindowsCheckout(
                Path.of("").toAbsolutePath(), Charset.forName(System.getProperty("sun.jnu.encoding")));
        try {
            switch (String.join(" ", arguments)) {
                case "is-current" -> System.exit(checkout.isCurrent() ? 0 : 1);
                case "record-build" -> checkout.recordBuild();
                default -> throw new IOException("Usage: WindowsCheckout is-current|record-build");
            }
        } catch (IOException cause) {
            System.err.println("stationmaster: " + cause.getMessage());
            System.exit(2);
        }
    }

    /// Whether the last build was made in this directory, and started after the last change to a source.
    boolean isCurrent() throws IOException {
        if (!Files.exists(argumentFile)
                || !Files.readString(argumentFile, StandardCharsets.ISO_8859_1).contains(escape(classes.toString()))) {
            return false;
        }
        FileTime built = Files.getLastModifiedTime(argumentFile);
        for (Path source : sources()) {
            if (changedSince(source, built)) {
                return false;
            }
        }
        return true;
    }

    /// Writes the argument file from Maven's class path.
    void recordBuild() throws IOException {
        String classPath = classes
                + File.pathSeparator
                + Files.readString(classes.resolveSibling("classpath")).strip();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            if (!codePage.newEncoder().canEncode(entry)) {
                throw new IOException("Java cannot load " + entry + ": the path has characters outside the system's"
                        + " code page (" + codePage + "). Move the checkout, or Maven's repository with"
                        + " MAVEN_OPTS=-Dmaven.repo.local=C:\\m2, to a path without them");
            }
        }
        Files.writeString(argumentFile, "-cp\n\"" + escape(classPath) + "\"\n", StandardCharsets.ISO_8859_1);
        // A source that was saved during the build is newer than this, and is compiled next time.
        Files.setLastModifiedTime(argumentFile, Files.getLastModifiedTime(root.resolve("target/started")));
    }

    private List<Path> sources() throws IOException {
        Path pom = root.resolve("pom.xml");
        // The console includes the manual.
        List<Path> sources = new ArrayList<>(List.of(pom, root.resolve("README.md"), root.resolve("docs")));
        MODULE.matcher(Files.readString(pom))
                .results()
                .map(module -> root.resolve(module.group(1)))
                .forEach(module -> sources.addAll(List.of(module.resolve("pom.xml"), module.resolve("src/main"))));
        return sources;
    }

    /// A directory is newer when a file in it was deleted.
    private static boolean changedSince(Path tree, FileTime time) throws IOException {
        if (!Files.exists(tree)) {
            return false;
        }
        try (Stream<Path> newer = Files.find(
                tree, Integer.MAX_VALUE, (_, file) -> file.lastModifiedTime().compareTo(time) > 0)) {
            return newer.findAny().isPresent();
        }
    }

    /// Returns one character for each byte. `java` unescapes bytes, and in Asian code pages the second byte of a
    /// character can be a backslash.
    private String escape(String path) {
        return new String(path.getBytes(codePage), StandardCharsets.ISO_8859_1).replace("\\", "\\\\");
    }
}
