package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
import dev.stationmaster.gateway.contract.RestoreRequest;
import dev.stationmaster.testing.Checkout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Serves the stored backup of format version 1, and records what is restored.
public final class PreviewBackups implements BackupLink {

    public static final Path FIXTURE =
            Checkout.path("app-desktop/system-tests/src/test/fixtures-backup/version-1.smbackup");

    public final List<Path> restored = new CopyOnWriteArrayList<>();

    /// Where a download breaks off.
    public volatile int bytesMax = Integer.MAX_VALUE;

    @Override
    public InputStream download(List<String> stations) {
        try {
            byte[] whole = Files.readAllBytes(FIXTURE);
            return new ByteArrayInputStream(whole, 0, Math.min(whole.length, bytesMax));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public RestorePlan plan(RestoreRequest request) {
        return new RestorePlan(
                2, 3, 1, 1, List.of(), List.of("Replicas change to 1, the limit of this cluster: orders."));
    }

    @Override
    public RestorePlan restore(Path file, List<String> stations, int replicas, Consumer<RestoreProgress> onProgress) {
        restored.add(file);
        return plan(new RestoreRequest(null, stations, replicas));
    }
}
