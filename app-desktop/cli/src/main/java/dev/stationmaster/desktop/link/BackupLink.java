package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
import dev.stationmaster.gateway.contract.RestoreRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Backup and restore of one cluster. Calls block, and throw [LinkException] for a refusal. Thread-safe.
public interface BackupLink {

    /// The bytes of a new backup, which the caller must verify and close.
    ///
    /// @param stations empty for the whole cluster
    InputStream download(List<String> stations);

    RestorePlan plan(RestoreRequest request);

    /// Uploads and restores a backup. Interrupting the thread interrupts the restore.
    ///
    /// @param stations empty for the whole backup
    /// @param replicas 0 for each station's own
    RestorePlan restore(Path file, List<String> stations, int replicas, Consumer<RestoreProgress> onProgress)
            throws IOException;
}
