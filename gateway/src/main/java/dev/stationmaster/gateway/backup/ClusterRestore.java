package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.ErrorView;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreProgress;
import dev.stationmaster.gateway.station.AmqpAdmin;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import dev.stationmaster.metadata.TagStore;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/// Restores verified backups, one at a time. Thread-safe.
///
/// A restore never deletes messages. A partition is sealed until it is complete, and a repetition skips the complete
/// ones ([RestoreJournal]).
public final class ClusterRestore {

    private static final Logger log = LoggerFactory.getLogger(ClusterRestore.class);

    /// Long enough for a canceled restore to notice that its client has disconnected.
    private static final long LOCK_TIMEOUT_SECONDS = 10;

    /// What the stations need when they are created.
    private static final Set<StoredKind> BEFORE_STREAMS = Set.of(StoredKind.SCHEMA, StoredKind.SETTING);

    private final Semaphore lock = new Semaphore(1);
    private final StationAdmin stations;
    private final SettingsStore settings;
    private final MetadataTransfer metadata;
    private final RestorePlanner planner;
    private final StationUploader uploader;
    private final DeadLetterTransfer deadLetters;
    private final RestoredQueues queues;

    public ClusterRestore(BrokerLink link, MetadataStores stores, MetadataTransfer metadata, RestorePlanner planner) {
        this.stations = new StationAdmin(link);
        this.settings = stores.settings();
        this.metadata = metadata;
        this.planner = planner;
        this.queues = new RestoredQueues(new AmqpAdmin(link));
        this.uploader = new StationUploader(link, stations);
        this.deadLetters = new DeadLetterTransfer(stores.deadLetters());
    }

    /// Changes nothing.
    ///
    /// @throws Refusal if the backup cannot be restored into this cluster
    public Run prepare(UploadedBackup backup, RestoreOptions options) {
        RestoreScope scope = new RestoreScope(backup.contents().manifest(), options);
        RestorePlanner.Replicas counts = planner.replicas(options.replicas());
        planner.plan(scope, counts).requireNoConflicts();
        return new Run(backup, scope, counts);
    }

    /// One restore. Confined to one thread.
    public final class Run {

        private final UploadedBackup backup;
        private final VerifiedBackup contents;
        private final RestoreScope scope;
        private final BackupManifest manifest;
        private final RestorePlanner.Replicas replicas;
        private final RestoreJournal journal;
        private final long totalBytes;

        /// As they are in this cluster, by their names in the backup.
        private final Map<String, StationsReply.Station> restored = new HashMap<>();

        private Consumer<RestoreProgress> listener = _ -> {};
        private String step = "the backup";
        private long doneBytes;

        private Run(UploadedBackup backup, RestoreScope scope, RestorePlanner.Replicas replicas) {
            this.backup = backup;
            this.contents = backup.contents();
            this.scope = scope;
            this.manifest = scope.manifest();
            this.replicas = replicas;
            this.journal = new RestoreJournal(settings, manifest);
            this.totalBytes = scope.targets().stream()
                    .flatMap(target -> contents.entriesOf(target.original()).stream())
                    .mapToLong(VerifiedBackup.StreamEntry::bytes)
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
                RestorePlan plan = planner.plan(scope, replicas);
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
            BackupMetadata document = scope.metadata(contents.metadata());
            restoreDatabase(BEFORE_STREAMS, document);
            // Origins first: a mirror must not find its origin incomplete.
            for (RestoreScope.Target target : scope.targets().reversed()) {
                begin(RestorePlanner.describe(target.wanted()));
                restored.put(target.original().name(), restore(target));
            }
            if (scope.options().includes(StoredKind.QUEUE)) {
                begin(StoredKind.QUEUE.plural());
                queues.restore(manifest.stations(), document.amqp());
            }
            if (scope.options().includes(StoredKind.SETTING)) {
                metadata.restoreTags(document, TagStore.Kind.STATION);
            }
            restoreDatabase(EnumSet.complementOf(EnumSet.copyOf(BEFORE_STREAMS)), document);
            journal.onFinished(manifest);
        }

        /// Dead letters come first among the later kinds: users and webhooks enable logins and notifications.
        private void restoreDatabase(Set<StoredKind> kinds, BackupMetadata document)
                throws IOException, InterruptedException {
            List<StoredKind> ordered = kinds.stream()
                    .filter(kind -> kind.location() == StoredKind.Location.DATABASE && kind.isBackedUp())
                    .filter(scope.options()::includes)
                    .sorted(Comparator.comparing((StoredKind kind) -> kind != StoredKind.DEAD_LETTER)
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
            for (StoredKind kind : ordered) {
                begin(kind.plural());
                switch (kind) {
                    case SCHEMA -> metadata.restoreSchemas(document);
                    case SETTING ->
                        metadata.restoreSettings(
                                document,
                                manifest.wholeCluster()
                                        && stations.allWithStreams().isEmpty());
                    case DEAD_LETTER -> restoreDeadLetters();
                    case USER -> {
                        if (manifest.wholeCluster()) {
                            journal.onCreatingUsers();
                        }
                        metadata.restoreUsers(document);
                    }
                    case WEBHOOK -> metadata.restoreWebhooks(document);
                    default -> throw new IllegalStateException("No step restores " + kind.plural());
                }
            }
        }

        private void restoreDeadLetters() throws IOException {
            Map<String, StationsReply.Station> existing = scope.options().only().isEmpty()
                    ? Map.of()
                    : planner.deadLetterTargets(scope, journal).stations();
            for (String name : existing.keySet()) {
                if (journal.wasRestoringDeadLetters(name)) {
                    deadLetters.deleteUntil(name, contents.newestDeadLetter());
                }
                journal.onRestoringDeadLetters(name);
            }
            restored.putAll(existing);
            deadLetters.restore(backup.entry(contents.deadLettersPosition()), restored, () -> advance(0));
            existing.keySet().forEach(journal::onDeadLettersRestored);
        }

        private StationsReply.Station restore(RestoreScope.Target target) throws IOException, InterruptedException {
            StationsReply.Station original = target.original();
            Optional<StationsReply.Station> resumed =
                    stations.find(target.wanted().name()).filter(journal::hasCreated);
            StationsReply.Station station = resumed.isPresent() ? resumed.get() : create(target);
            if (resumed.isPresent()) {
                deadLetters.deleteUntil(station.name(), contents.newestDeadLetter());
            }
            for (int index = 0; index < station.partitions().size(); index++) {
                StationsReply.Partition archived = original.partitions().get(index);
                StationsReply.Partition partition = station.partitions().get(index);
                boolean isMissing = contents.missingStreams(original).contains(archived.stream());
                VerifiedBackup.StreamEntry entry =
                        isMissing ? contents.entriesOf(original).getFirst() : contents.entryOf(archived);
                ObjectNode request = StationUploader.streamRequest(
                        partition.stream(), target.config(entry.header()), station.replicas());
                if (!stations.info(station, partition).at("/config/sealed").asBoolean(false)) {
                    if (resumed.isEmpty()) {
                        throw Refusal.invalid("partition " + partition.partition() + " was not created sealed");
                    }
                    advance(isMissing ? 0 : entry.bytes());
                } else if (isMissing) {
                    uploader.loadNothing(request, contents.lastDeadLetterSequence(original, partition.partition()));
                } else {
                    uploader.load(target, request, backup.entry(entry.position()), this::advance);
                }
            }
            return station;
        }

        private StationsReply.Station create(RestoreScope.Target target) throws InterruptedException {
            StationsReply.Station wanted = target.wanted();
            // The plan has found it empty. The meta group may have completed it without the seal.
            stations.find(wanted.name())
                    .filter(journal::wasCreating)
                    .ifPresent(leftover -> stations.remove(leftover.name()));
            if (stations.find(wanted.name()).isPresent()) {
                throw Refusal.invalid("a client has created it meanwhile; stop the client and delete it");
            }
            journal.onCreating(wanted.name());
            StationsReply.Station created = uploader.create(
                    wanted,
                    target.config(
                            contents.entriesOf(target.original()).getFirst().header()),
                    replicas.of(wanted),
                    isAvailable(wanted.dlsStation()) ? wanted.dlsStation() : "");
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
