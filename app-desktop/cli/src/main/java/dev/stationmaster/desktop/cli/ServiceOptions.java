package dev.stationmaster.desktop.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `node run` and `gateway run`.
final class ServiceOptions {
    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "Configuration file, as created by 'hosts init'.")
    private Path config = Path.of("");

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory (default: 'directory' in the configuration file).")
    private @Nullable Path data;

    Path config() {
        return config;
    }

    Optional<Path> data() {
        return Optional.ofNullable(data);
    }
}
