package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/// `<data>/run/supervisor.json`: who supervises and where to talk to it.
record SupervisorFile(long pid, String socket, String data) {
    static Optional<SupervisorFile> read(DataDirectory directory) {
        return JsonFile.readIfWhole(directory.supervisorFile(), SupervisorFile.class);
    }

    /// Whether the file was written in another directory that still exists. The sockets and pids in `directory` then
    /// belong to the cluster of the original.
    boolean isCopiedTo(DataDirectory directory) {
        try {
            return data != null && !Files.isSameFile(Path.of(data), directory.root());
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }
}
