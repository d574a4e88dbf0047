package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.ErrorView;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Restores verified backups, one at a time. Thread-safe.
///
/// A restore never deletes messages. A partition is sealed until it is complete, and a repetition skips the complete
/// ones ([RestoreJournal]).
public final class ClusterRestore {

    private static final Logger log = LoggerFactory.getLogger(ClusterRestore.class);

    /// Long enough for a canceled restore to notice that its client has disconnected.
    private static final long LOCK_TIMEOUT_SECONDS = 10;

    private final Semaphore lock = new Semaphore(1);
    private final StationAdmin stations;
    private final SettingsStore settings;
    private final MetadataTransfer metadata;
    private final RestorePlanner planner;
    private final StationUploader uploader;
    private final DeadLetterTransfer deadLetters;

    public ClusterRestore(BrokerLink link, MetadataStores stores, MetadataTransfer metadata, RestorePlanner planner) {
        this.stations = new StationAdmin(link);
        this.settings = stores.settings();
        this.metadata = metadata;
        this.planner = planner;
        this.uploader = new StationUploader(link, stations);
        this.deadLetters = new DeadLetterTransfer(stores.deadLetters());
    }

    /// Changes nothing.
    ///
    /// @param names empty for the whole backup
    /// @param replicas 0 for each station's own
    /// @throws Refusal if the backup cannot be restored into this cluster
    public Run prepare(UploadedBackup backup, List<String> names, int replicas) {
        BackupManifest manifest = backup.contents().manifest().select(names);
        RestorePlanner.Replicas counts = planner.replicas(replicas);
        planner.plan(manifest, counts).requireNoConflicts();
        return new Run(backup, manifest, counts);
    }

    /// One restore. Confined to one thread.
    public final class Run {

        private final UploadedBackup backup;
        private final VerifiedBackup contents;
        private final BackupManifest manifest;
        private final RestorePlanner.Replicas replicas;
        private final RestoreJournal journal;
        private final long totalBytes;
        private Consumer<RestoreProgress> listener = _ -> {};
        private String step = "the backup";
        private long doneBytes;

        private Run(UploadedBackup backup, BackupManifest manifest, RestorePlanner.Replicas replicas) {
            this.backup = backup;
            this.contents = backup.contents();
            this.manifest = manifest;
            this.replicas = replicas;
            this.journal = new RestoreJournal(settings, manifest);
            this.totalBytes = manifest.stations().stream()
                    .flatMap(station -> station.partitions().stream())
                    .mapToLong(partition -> contents.entryOf(partition).bytes())
                    .sum();
        }

        /// @param onProgress may throw, which interrupts the restore
        /// @return the last line of the response, with the result or the error
        public RestoreProgress execute(Consumer<RestoreProgress> onProgress) throws IOException, InterruptedException {
            listener = onProgress;
            if (!lock.tryAcquire(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                return failure("Another restore is in progress; retry when it has finished");
            }
            try {
                // Another restore may have run since this one was prepared.
                RestorePlan plan = planner.plan(manifest, replicas);
                plan.requireNoConflicts();
                restoreAll();
                return new RestoreProgress("", 1, plan, null);
            } catch (Refusal | BrokerException | MetadataException e) {
                log.warn("Failed to restore {}: {}", step, e.getMessage());
                return failure("Failed to restore " + step + ": " + e.getMessage()
                        + ". Restore the same backup again to continue");
            } finally {
                lock.release();
            }
        }

        private RestoreProgress failure(String message) {
            return new RestoreProgress(step, fraction(), null, new ErrorView("SM-RESTORE-FAILED", message));
        }

        private void restoreAll() throws IOException, InterruptedException {
            BackupMetadata document = contents.metadata().select(manifest);
            begin("schemas and settings");
            metadata.restoreSchemasAndSettings(document);
            Map<String, StationsReply.Station> restored = new HashMap<>();
            // Origins first: a mirror must not find its origin incomplete.
            for (StationsReply.Station original : manifest.stations().reversed()) {
                begin(RestorePlanner.describe(original));
                restored.put(original.name(), restore(original));
            }
            begin("dead letters");
            deadLetters.restore(backup.entry(contents.deadLettersPosition()), restored, () -> advance(0));
            begin("users and webhooks");
            if (manifest.wholeCluster()) {
                journal.onCreatingUsers();
            }
            metadata.restoreUsersAndWebhooks(document);
            journal.onFinished(manifest);
        }

        private StationsReply.Station restore(StationsReply.Station original) throws IOException, InterruptedException {
            Optional<StationsReply.Station> resumed =
                    stations.find(original.name()).filter(journal::hasCreated);
            StationsReply.Station station = resumed.isPresent() ? resumed.get() : create(original);
            if (resumed.isPresent()) {
                deadLetters.deleteUntil(station.name(), contents.newestDeadLetter());
            }
            for (StationsReply.Partition partition : original.partitions()) {
                VerifiedBackup.StreamEntry entry = contents.entryOf(partition);
                if (stations.info(station, partition).at("/config/sealed").asBoolean(false)) {
                    uploader.load(entry.header(), station.replicas(), backup.entry(entry.position()), this::advance);
                } else if (resumed.isPresent()) {
                    advance(entry.bytes());
                } else {
                    throw Refusal.invalid("partition " + partition.partition() + " was not created sealed");
                }
            }
            return station;
        }

        private StationsReply.Station create(StationsReply.Station original) throws InterruptedException {
            // The plan has found it empty. The meta group may have completed it without the seal.
            stations.find(original.name())
                    .filter(journal::wasCreating)
                    .ifPresent(leftover -> stations.remove(leftover.name()));
            if (stations.find(original.name()).isPresent()) {
                throw Refusal.invalid("a client has created it meanwhile; stop the client and delete it");
            }
            journal.onCreating(original.name());
            StationsReply.Station created = uploader.create(
                    original,
                    contents.entryOf(original.partitions().getFirst()).header(),
                    replicas.of(original),
                    isAvailable(original.dlsStation()) ? original.dlsStation() : "");
            journal.onCreated(created);
            return created;
        }

        private boolean isAvailable(String name) {
            return !name.isEmpty()
                    && (manifest.stations().stream()
                                    .anyMatch(station -> station.name().equals(name))
                            || stations.find(name).isPresent());
        }

        private void begin(String next) {
            step = next;
            advance(0);
        }

        private void advance(long bytes) {
            doneBytes += bytes;
            listener.accept(new RestoreProgress(step, fraction(), null, null));
        }

        private double fraction() {
            return Math.min(1, (double) doneBytes / Math.max(1, totalBytes));
        }
    }
}
