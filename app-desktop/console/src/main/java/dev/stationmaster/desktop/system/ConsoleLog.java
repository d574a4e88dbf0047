package dev.stationmaster.desktop.system;

import dev.stationmaster.metadata.OperatingSystem;
import java.nio.file.Path;
import java.util.Map;

/// Where the console writes its own log. It is outside all data directories, because the console may have none.
public final class ConsoleLog {
    private static final String NAME = "console.log";

    private ConsoleLog() {}

    public static Path file() {
        return file(OperatingSystem.current(), System.getenv(), Path.of(System.getProperty("user.home", ".")));
    }

    static Path file(OperatingSystem system, Map<String, String> environment, Path home) {
        Path directory = switch (system) {
            case WINDOWS ->
                directory(environment, "LOCALAPPDATA", home.resolve("AppData/Local"))
                        .resolve("Stationmaster/logs");
            case MACOS -> home.resolve("Library/Logs/Stationmaster");
            case LINUX ->
                directory(environment, "XDG_STATE_HOME", home.resolve(".local/state"))
                        .resolve("stationmaster");
        };
        return directory.resolve(NAME);
    }

    private static Path directory(Map<String, String> environment, String variable, Path otherwise) {
        String value = environment.getOrDefault(variable, "");
        return value.isBlank() ? otherwise : Path.of(value);
    }
}
