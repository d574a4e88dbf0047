package dev.stationmaster.desktop.link;

import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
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
    /// @param isPartial whether to leave out what cannot be copied, instead of failing
    InputStream download(List<String> stations, boolean isPartial);

    RestorePlan plan(BackupManifest manifest, RestoreOptions options);

    /// Uploads and restores a backup. Interrupting the thread interrupts the restore.
    RestorePlan restore(Path file, RestoreOptions options, Consumer<RestoreProgress> onProgress) throws IOException;

    /// @param stations empty for the whole backup
    /// @param replicas 0 for each station's own
    default RestorePlan restore(Path file, List<String> stations, int replicas, Consumer<RestoreProgress> onProgress)
            throws IOException {
        return restore(file, RestoreOptions.of(stations, replicas), onProgress);
    }
}
