package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.format.FormatVersion;
import dev.stationmaster.gateway.format.NewerFormatException;
import dev.stationmaster.metadata.FileReplacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// One record as JSON in a file, so that the next gateway goes on from it. Confined to the thread that keeps it.
public final class StateFile<T> {
    private static final Logger log = LoggerFactory.getLogger(StateFile.class);
    private static final FormatVersion FORMAT = new FormatVersion(1);

    private final Path file;
    private final Class<T> type;
    private boolean failing;

    public StateFile(Path file, Class<T> type) {
        this.file = file;
        this.type = type;
    }

    /// Empty when there is none that can be read.
    ///
    /// @throws NewerFormatException if a newer release wrote the file
    public Optional<T> read() {
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            byte[] json = Files.readAllBytes(file);
            FORMAT.checkJson(file, json);
            return Optional.of(Json.read(json, type));
        } catch (IOException | JacksonException e) {
            log.warn(
                    "Failed to read {}; changes made while the gateway was down will not be reported: {}",
                    file,
                    e.toString());
            return Optional.empty();
        }
    }

    public void write(T state) {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.write(next, FORMAT.toJson(state));
            FileReplacement.replace(next, file);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                log.warn("Failed to write {}: {}", file, e.toString());
            }
            failing = true;
        }
    }
}
