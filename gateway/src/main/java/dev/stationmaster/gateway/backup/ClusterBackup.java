package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.cluster.ClusterSize;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.station.AmqpAdmin;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes backups of a running cluster. Thread-safe.
public final class ClusterBackup {

    private static final Logger log = LoggerFactory.getLogger(ClusterBackup.class);
    private static final int ATTEMPTS = 6;
    private static final long BACKOFF_MILLIS = 100;

    private final BrokerLink link;
    private final StationAdmin stations;
    private final MetadataTransfer metadata;
    private final BackupInventory inventory;
    private final StreamSnapshots snapshots;
    private final DeadLetterTransfer deadLetters;

    public ClusterBackup(BrokerLink link, MetadataStores stores, MetadataTransfer metadata, Clock clock) {
        this.link = link;
        this.stations = new StationAdmin(link);
        this.metadata = metadata;
        this.inventory = new BackupInventory(stations, stores.schemas(), clock);
        this.snapshots = new StreamSnapshots(link);
        this.deadLetters = new DeadLetterTransfer(stores.deadLetters());
    }

    /// Reads the definitions, so that most failures precede the first byte of the file.
    ///
    /// @param names empty for the whole cluster
    /// @param isPartial whether to leave out what cannot be copied, instead of failing
    /// @throws Refusal `UNKNOWN` for a station that does not exist
    public Prepared prepare(List<String> names, boolean isPartial) {
        BackupGaps gaps = new BackupGaps(isPartial);
        List<StationsReply.Station> included = inventory.stations(names);
        BackupMetadata all = metadata.export(included, queuesOf(included, gaps));
        BackupManifest manifest = inventory.manifest(included, all, gaps).select(names);
        return new Prepared(manifest, all.select(manifest), gaps);
    }

    /// What a restore of single stations needs, which does not include the stream of the AMQP topology.
    private AmqpDefinitions queuesOf(List<StationsReply.Station> included, BackupGaps gaps) {
        try {
            return included.stream().anyMatch(RestoredQueues::mayBeQueue)
                    ? new AmqpAdmin(link).export()
                    : AmqpDefinitions.NONE;
        } catch (Refusal | BrokerException e) {
            gaps.warn("Failed to read the AMQP queues, so a restore of single stations does not declare them: "
                    + e.getMessage() + ".");
            return AmqpDefinitions.NONE;
        }
    }

    /// One backup whose messages are still to be copied. Confined to one thread.
    public final class Prepared {
        private final BackupManifest manifest;
        private final BackupMetadata document;
        private final BackupGaps gaps;
        private final Map<Long, Long> lastSequences = new HashMap<>();

        private Prepared(BackupManifest manifest, BackupMetadata document, BackupGaps gaps) {
            this.manifest = manifest;
            this.document = document;
            this.gaps = gaps;
        }

        /// A failure of the cluster is recorded at the end of the file, which no reader then accepts.
        ///
        /// @return whether the backup is complete
        public boolean writeTo(OutputStream stream) throws IOException, InterruptedException {
            BackupWriter out = new BackupWriter(stream);
            out.writePreamble();
            try {
                writeEntries(out);
                return true;
            } catch (Refusal | BrokerException | MetadataException e) {
                String cause = String.valueOf(e.getMessage());
                log.warn("Backup failed: {}", cause);
                out.writeFrame(BackupFormat.FAILURE, cause.getBytes(StandardCharsets.UTF_8));
                return false;
            }
        }

        private void writeEntries(BackupWriter out) throws IOException, InterruptedException {
            out.writeDocument(BackupFormat.MANIFEST, manifest);
            out.writeDocument(BackupFormat.METADATA, document);
            Set<String> copied = new HashSet<>();
            List<String> deleted = new ArrayList<>();
            Map<String, List<String>> incomplete = new HashMap<>();
            for (StationsReply.Station station : manifest.stations()) {
                if (!tryCopy(station, out)) {
                    deleted.add(station.name());
                    continue;
                }
                List<StationsReply.Partition> missing = gaps.report(station);
                if (missing.size() < station.partitions().size()) {
                    copied.add(station.name());
                }
                if (!missing.isEmpty()) {
                    deleted.add(station.name());
                    incomplete.put(
                            station.name(),
                            missing.stream()
                                    .map(StationsReply.Partition::stream)
                                    .toList());
                    // It is restored with a sequence behind all its dead letters.
                    missing.forEach(
                            partition -> lastSequences.put(Long.parseLong(partition.streamId()), Long.MAX_VALUE));
                }
            }
            // Dead letters come last, so that a dead-lettered message is pending, a dead letter, or both.
            long queued = awaitQueuedDeadLetters();
            if (queued > 0) {
                gaps.warn("The backup lacks up to " + queued + (queued == 1 ? " dead letter" : " dead letters")
                        + " that the nodes had not yet written to the database.");
            }
            out.writeFrame(BackupFormat.DEAD_LETTERS, new byte[0]);
            deadLetters.export(copied, lastSequences, out);
            out.writeFrame(
                    BackupFormat.END, Json.bytes(new BackupFormat.Trailer(deleted, incomplete, gaps.warnings())));
        }

        /// Returns false if the station was deleted meanwhile.
        private boolean tryCopy(StationsReply.Station station, BackupWriter out)
                throws IOException, InterruptedException {
            for (StationsReply.Partition partition : station.partitions()) {
                if (!tryCopy(station, partition, out)) {
                    return false;
                }
            }
            return exists(station);
        }

        /// Starts over after a leader change.
        private boolean tryCopy(StationsReply.Station station, StationsReply.Partition partition, BackupWriter out)
                throws IOException, InterruptedException {
            if (gaps.isUnreachable(partition)) {
                gaps.onSkipped(partition);
                return true;
            }
            for (int attempt = 1; ; attempt++) {
                try {
                    lastSequences.put(Long.parseLong(partition.streamId()), snapshots.copy(partition.stream(), out));
                    return true;
                } catch (StreamSnapshots.SnapshotException e) {
                    String problem = "failed to copy partition " + partition.partition() + " of "
                            + RestorePlanner.describe(station) + ": " + e.getMessage();
                    if (attempt == ATTEMPTS) {
                        gaps.onFailed(partition, problem, String.valueOf(e.getMessage()));
                        return true;
                    }
                    log.info("Backup {}; will retry", problem);
                }
                Thread.sleep(BACKOFF_MILLIS << attempt);
                if (isKnownDeleted(station)) {
                    return false;
                }
            }
        }
    }

    private boolean isKnownDeleted(StationsReply.Station station) {
        try {
            return !exists(station);
        } catch (BrokerException _) {
            return false;
        }
    }

    /// False also if another station has the name now.
    private boolean exists(StationsReply.Station station) {
        return stations.find(station.name())
                .map(RestoreJournal::identity)
                .filter(RestoreJournal.identity(station)::equals)
                .isPresent();
    }

    /// Gives the nodes a few seconds to store the dead letters that they have queued.
    ///
    /// @return how many are still queued
    private long awaitQueuedDeadLetters() throws InterruptedException {
        for (int attempt = 0; ; attempt++) {
            long queued = ClusterSize.nodes(link).stream()
                    .map(ClusterReply.Node::deadLetters)
                    .mapToLong(queue -> queue == null ? 0 : queue.waiting())
                    .sum();
            if (queued == 0 || attempt == ATTEMPTS) {
                return queued;
            }
            Thread.sleep(BACKOFF_MILLIS << attempt);
        }
    }
}
