package dev.stationmaster.desktop.system;

import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.OperatingSystem;
import java.nio.file.Path;
import java.util.Map;

/// Where the console writes its own log. It is outside all data directories, because the console may have none.
public final class ConsoleLog {
    private static final String NAME = "console.log";

    private ConsoleLog() {}

    public static Path file() {
        return file(OperatingSystem.current(), Variables.all(), UserPaths.home());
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
        return Variables.path(environment, variable).orElse(otherwise);
    }
}
