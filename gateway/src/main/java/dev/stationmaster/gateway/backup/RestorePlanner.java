package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.cluster.ClusterSize;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.schema.SchemaCopies;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Compares a backup with the cluster, and changes nothing. Thread-safe.
public final class RestorePlanner {

    /// The replicas that restored stations get.
    ///
    /// @param requested 0 for their own
    record Replicas(int requested, int max) {

        int of(StationsReply.Station station) {
            if (StationsReply.isInternal(station.name())) {
                return Math.min(INTERNAL_REPLICAS, max);
            }
            return requested > 0 ? requested : Math.min(station.replicas(), max);
        }
    }

    private static final int INTERNAL_REPLICAS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final BrokerLink link;
    private final StationAdmin stations;
    private final MetadataStores stores;
    private final MetadataTransfer metadata;
    private final Clock clock;

    public RestorePlanner(BrokerLink link, MetadataStores stores, MetadataTransfer metadata, Clock clock) {
        this.link = link;
        this.stations = new StationAdmin(link);
        this.stores = stores;
        this.metadata = metadata;
        this.clock = clock;
    }

    /// @throws Refusal for a missing manifest, an unknown station or an impossible replica count
    public RestorePlan plan(@Nullable BackupManifest manifest, RestoreOptions options) {
        if (manifest == null) {
            throw Refusal.invalid("Missing required field: manifest");
        }
        return plan(new RestoreScope(manifest, options), replicas(options.replicas()));
    }

    Replicas replicas(int requested) {
        if (!List.of(0, 1, 3, 5).contains(requested)) {
            throw Refusal.invalid("Replicas must be 1, 3 or 5, but is " + requested);
        }
        int max = ClusterSize.replicasMax(link);
        if (requested > max) {
            throw Refusal.invalid(requested + " replicas exceed this cluster's limit of " + max);
        }
        return new Replicas(requested, max);
    }

    RestorePlan plan(RestoreScope scope, Replicas replicas) {
        BackupManifest manifest = scope.manifest();
        RestoreJournal journal = new RestoreJournal(stores.settings(), manifest);
        Map<String, StationsReply.Station> existing = new HashMap<>();
        stations.allWithStreams().forEach(station -> existing.put(station.name(), station));
        List<String> conflicts = new ArrayList<>();
        List<String> resumed = new ArrayList<>();
        for (StationsReply.Station station : manifest.stations().reversed()) {
            StationsReply.Station present = existing.get(station.name());
            if (present == null) {
                conflicts.addAll(overlaps(manifest, station));
            } else if (journal.hasCreated(present) || (journal.wasCreating(present) && isUnused(present))) {
                resumed.add(describe(station));
            } else {
                conflicts.add(describe(station));
            }
        }
        List<String> keptSchemas = compareSchemas(manifest, conflicts);
        List<String> notes = new ArrayList<>();
        if (!scope.options().only().isEmpty()) {
            note(notes, "These exist and are kept as they are: ", metadata.existing(manifest));
            noteSkippedDeadLetters(notes, scope, journal);
        } else if (!journal.wasCreatingUsers()) {
            conflicts.addAll(metadata.existing(manifest));
        }
        noteTargets(notes, scope);
        note(notes, "An interrupted restore of this backup is continued: ", resumed);
        note(notes, "Schemas that exist with the same versions are kept: ", keptSchemas);
        noteAdaptations(notes, manifest, replicas, existing.keySet());
        int streams = names(manifest, station -> StationsReply.isStream(station.name()))
                .size();
        return new RestorePlan(
                manifest.listed().size() - streams,
                streams,
                manifest.schemas().size(),
                manifest.users().size(),
                conflicts,
                notes);
    }

    private static void noteTargets(List<String> notes, RestoreScope scope) {
        List<String> keptLonger = new ArrayList<>();
        for (RestoreScope.Target target : scope.targets()) {
            if (target.wanted().retentionValue() != target.original().retentionValue()) {
                keptLonger.add(target.wanted().name());
            }
            if (target.isRenamed()) {
                notes.add("The " + describe(target.original()) + " is restored as " + describe(target.wanted())
                        + (StationsReply.isStream(target.wanted().name())
                                ? ", without its subjects, sources, republishing and push consumers."
                                : "."));
            }
        }
        note(
                notes,
                "Retention rises to " + scope.options().retentionSeconds() + " s: ",
                keptLonger.stream().sorted().toList());
    }

    private void noteSkippedDeadLetters(List<String> notes, RestoreScope scope, RestoreJournal journal) {
        if (scope.options().includes(StoredKind.DEAD_LETTER)) {
            DeadLetterTargets found = deadLetterTargets(scope, journal);
            note(
                    notes,
                    "Dead letters are not restored for stations that were deleted since the backup: ",
                    found.deleted());
            note(
                    notes,
                    "Dead letters are not restored for stations that still have some from before the backup: ",
                    found.intact());
        }
    }

    /// Which existing stations get the dead letters of a backup.
    ///
    /// @param stations as they are in this cluster, by name
    /// @param deleted also those whose name another station has now
    /// @param intact a restore would repeat their dead letters, or bring back those that were resent
    record DeadLetterTargets(Map<String, StationsReply.Station> stations, List<String> deleted, List<String> intact) {}

    DeadLetterTargets deadLetterTargets(RestoreScope scope, RestoreJournal journal) {
        Map<String, StationsReply.Station> existing = new HashMap<>();
        stations.all().forEach(station -> existing.put(station.name(), station));
        Instant backedUp = Instant.ofEpochMilli(scope.selected().createdAtMillis());
        DeadLetterTargets found = new DeadLetterTargets(new HashMap<>(), new ArrayList<>(), new ArrayList<>());
        for (StationsReply.Station original : scope.selected().stations().reversed()) {
            String name = original.name();
            StationsReply.Station present = existing.get(name);
            if (StationsReply.isStream(name)) {
                continue;
            }
            if (present == null
                    || !present.createdAt().equals(original.createdAt())
                    || present.partitions().size() != original.partitions().size()) {
                found.deleted().add(name);
            } else if (journal.wasRestoringDeadLetters(name)
                    || stores.deadLetters()
                            .ids(DeadLetterChoice.ofStation(name), backedUp, 0, 1)
                            .isEmpty()) {
                found.stations().put(name, present);
            } else {
                found.intact().add(name);
            }
        }
        return found;
    }

    private boolean isUnused(StationsReply.Station station) {
        return station.partitions().stream()
                .map(partition -> stations.info(station, partition))
                .allMatch(info -> info.at("/state/messages").asLong(0) == 0);
    }

    /// The existing streams that capture a subject of this plain stream.
    private List<String> overlaps(BackupManifest manifest, StationsReply.Station stream) {
        List<String> found = new ArrayList<>();
        for (String subject : manifest.subjects().getOrDefault(stream.name(), List.of())) {
            for (String other : new JetStreamApi(link, TIMEOUT).streamsCapturing(subject)) {
                found.add("stream " + other + " (overlaps subject " + subject + " of " + describe(stream) + ")");
            }
        }
        return found;
    }

    /// Returns the schemas that exist with all versions of the backup.
    private List<String> compareSchemas(BackupManifest manifest, List<String> conflicts) {
        List<String> kept = new ArrayList<>();
        for (BackupManifest.SchemaDigest schema : manifest.schemas()) {
            Optional<Schema> present = stores.schemas().byName(schema.name());
            if (present.isEmpty()) {
                continue;
            }
            if (Collections.indexOfSubList(SchemaCopies.digests(present.get()), schema.versions()) == 0) {
                kept.add(schema.name());
            } else {
                conflicts.add("schema " + schema.name() + " (with different versions)");
            }
        }
        return kept;
    }

    private void noteAdaptations(List<String> notes, BackupManifest manifest, Replicas replicas, Set<String> existing) {
        for (int count : List.of(1, 3, 5)) {
            note(
                    notes,
                    "Replicas change to " + count
                            + (replicas.requested() == 0 ? ", the limit of this cluster: " : ": "),
                    names(manifest, station -> replicas.of(station) == count && station.replicas() != count));
        }
        if (replicas.requested() == 0 && replicas.max() > 1) {
            note(
                    notes,
                    "These keep 1 replica, unless you restore with 3 replicas: ",
                    names(manifest, station -> station.replicas() == 1));
        }
        long ageSeconds = TimeUnit.MILLISECONDS.toSeconds(clock.millis() - manifest.createdAtMillis());
        note(
                notes,
                RestorePlan.EXPIRY_WARNING,
                names(
                        manifest,
                        station -> station.retentionType().equals("message_age_sec")
                                && station.retentionValue() <= ageSeconds));
        Set<String> available = new HashSet<>(existing);
        available.add("");
        manifest.stations().forEach(station -> available.add(station.name()));
        note(
                notes,
                "These are restored without their dead-letter station, which does not exist: ",
                names(manifest, station -> !available.contains(station.dlsStation())));
        if (manifest.wholeCluster()) {
            notes.add("The root password is not restored; root keeps the password of this cluster.");
        }
    }

    private static List<String> names(BackupManifest manifest, Predicate<StationsReply.Station> condition) {
        return manifest.listed().stream()
                .filter(condition)
                .map(StationsReply.Station::name)
                .sorted()
                .toList();
    }

    private static void note(List<String> notes, String lead, List<String> names) {
        if (!names.isEmpty()) {
            notes.add(lead + RestorePlan.abbreviate(names) + ".");
        }
    }

    /// `station orders` or `stream ORDERS`.
    static String describe(StationsReply.Station station) {
        if (StationsReply.isInternal(station.name())) {
            return "internal " + station.name();
        }
        return StationsReply.isStream(station.name())
                ? "stream " + station.name().substring(StationsReply.STREAM.length())
                : "station " + station.name();
    }
}
