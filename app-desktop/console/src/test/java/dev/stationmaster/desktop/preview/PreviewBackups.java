package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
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
import java.util.function.Predicate;

/// Serves the stored backup of format version 1, and records what is restored.
public final class PreviewBackups implements BackupLink {

    public static final Path FIXTURE =
            Checkout.path("app-desktop/system-tests/src/test/fixtures-backup/version-1.smbackup");

    public final List<Path> restored = new CopyOnWriteArrayList<>();

    public volatile RestoreOptions lastOptions;

    /// Which stations and streams the cluster has.
    public volatile Predicate<String> exists = _ -> false;

    /// Where a download breaks off.
    public volatile int bytesMax = Integer.MAX_VALUE;

    @Override
    public InputStream download(List<String> stations, boolean isPartial) {
        try {
            byte[] whole = Files.readAllBytes(FIXTURE);
            return new ByteArrayInputStream(whole, 0, Math.min(whole.length, bytesMax));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public RestorePlan plan(BackupManifest manifest, RestoreOptions options) {
        List<String> conflicts = manifest == null || !options.name().isEmpty()
                ? List.of()
                : manifest.select(options.stations()).stations().stream()
                        .map(StationsReply.Station::name)
                        .filter(exists)
                        .map(name -> StationsReply.isStream(name) ? name.replace(':', ' ') : "station " + name)
                        .toList();
        return new RestorePlan(
                2, 3, 1, 1, conflicts, List.of("Replicas change to 1, the limit of this cluster: orders."));
    }

    @Override
    public RestorePlan restore(Path file, RestoreOptions options, Consumer<RestoreProgress> onProgress) {
        restored.add(file);
        lastOptions = options;
        return plan(null, options);
    }
}
