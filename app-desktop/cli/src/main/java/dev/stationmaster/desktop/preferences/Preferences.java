package dev.stationmaster.desktop.preferences;

import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.FileReplacement;
import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.io.StringReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the user chose, in one small file; a file that cannot be read or written costs comfort, never function.
public final class Preferences {
    private static final Logger LOG = LoggerFactory.getLogger(Preferences.class);
    private static final String FILE_NAME = "console.properties";
    private static final long FILE_BYTES_MAX = 16 << 20;

    private final Path file;
    private final Properties values = new Properties();

    private Preferences(Path file) {
        this.file = file;
    }

    /// Reads the file, or starts empty where there is none.
    public static Preferences read(Path file) {
        Preferences preferences = new Preferences(file);
        if (Files.isReadable(file)) {
            try {
                preferences.values.load(new StringReader(TextFiles.readLenient(file, FILE_BYTES_MAX)));
            } catch (IOException | IllegalArgumentException unreadable) {
                LOG.warn("Failed to read preferences from {}; using the defaults: {}", file, unreadable.getMessage());
            }
        }
        return preferences;
    }

    /// The place each system keeps such a file in.
    public static Path usualFile() {
        return usualFile(OperatingSystem.current(), Variables.all());
    }

    static Path usualFile(OperatingSystem system, Map<String, String> variables) {
        return switch (system) {
            case WINDOWS -> find(variables, "APPDATA", "", "Stationmaster");
            case MACOS ->
                UserPaths.inHome(variables, "Library/Application Support/Stationmaster/" + FILE_NAME, Files::exists);
            case LINUX -> find(variables, "XDG_CONFIG_HOME", ".config/", "stationmaster");
        };
    }

    /// @param inHome stands in for the variable, relative to the home directory
    private static Path find(Map<String, String> variables, String variable, String inHome, String folder) {
        String file = folder + "/" + FILE_NAME;
        return Variables.path(variables, variable)
                .map(base -> base.resolve(file))
                .orElseGet(() -> UserPaths.inHome(variables, inHome + file, Files::exists));
    }

    public Path file() {
        return file;
    }

    public String get(String key, String otherwise) {
        return values.getProperty(key, otherwise);
    }

    /// Remembers a choice at once.
    public synchronized void put(String key, String value) {
        if (value.equals(values.getProperty(key))) {
            return;
        }
        values.setProperty(key, value);
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            Path next = file.resolveSibling(file.getFileName() + ".new");
            try (Writer writer = Files.newBufferedWriter(next)) {
                values.store(writer, "Stationmaster console");
            }
            FileReplacement.replace(next, file);
        } catch (IOException unwritable) {
            LOG.warn("Failed to write preferences to {}: {}", file, unwritable.toString());
        }
    }
}
