package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.Json;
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

    private final Path file;
    private final Class<T> type;
    private boolean failing;

    public StateFile(Path file, Class<T> type) {
        this.file = file;
        this.type = type;
    }

    /// Empty when there is none that can be read.
    public Optional<T> read() {
        try {
            return Files.exists(file) ? Optional.of(Json.read(Files.readAllBytes(file), type)) : Optional.empty();
        } catch (IOException | JacksonException e) {
            log.warn("{} cannot be read, changes of before are not told: {}", file, e.toString());
            return Optional.empty();
        }
    }

    public void write(T state) {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        try {
            Files.write(next, Json.bytes(state));
            FileReplacement.replace(next, file);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                log.warn("{} cannot be written: {}", file, e.toString());
            }
            failing = true;
        }
    }
}
