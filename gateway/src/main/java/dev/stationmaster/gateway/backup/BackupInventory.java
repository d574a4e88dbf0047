package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.engine.schema.SchemaCatalog;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.schema.SchemaCopies;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.Release;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.User;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Lists what a backup will contain. Thread-safe.
final class BackupInventory {

    private final StationAdmin stations;
    private final SchemaStore schemas;
    private final Clock clock;

    BackupInventory(StationAdmin stations, SchemaStore schemas, Clock clock) {
        this.stations = stations;
        this.schemas = schemas;
        this.clock = clock;
    }

    /// @param names empty for everything of the kinds that are backed up
    /// @throws Refusal `UNKNOWN`, or `INVALID` for another kind
    List<StationsReply.Station> stations(List<String> names) {
        Inventory all = stations.inventory();
        if (names.isEmpty()) {
            // A list omits the schema history.
            return all.where(StoredKind::isBackedUp).stream()
                    .flatMap(item -> stations.find(item.station().name()).stream())
                    .toList();
        }
        List<String> wanted =
                names.stream().map(StationsReply::nameOf).distinct().toList();
        for (Inventory.Item item : all.where(kind -> !kind.isBackedUp())) {
            if (wanted.contains(item.station().name())) {
                throw Refusal.invalid("Cannot back up " + item.describe() + ", which ends with its clients");
            }
        }
        return wanted.stream().map(stations::get).toList();
    }

    BackupManifest manifest(List<StationsReply.Station> included, BackupMetadata metadata, BackupGaps gaps) {
        Map<String, List<String>> subjects = new HashMap<>();
        Map<String, List<String>> dependencies = new HashMap<>();
        Map<String, String> stationsByStream = new HashMap<>();
        included.forEach(station ->
                station.partitions().forEach(partition -> stationsByStream.put(partition.stream(), station.name())));
        long bytes = 0;
        for (StationsReply.Station station : included) {
            List<String> needed = new ArrayList<>(List.of(station.dlsStation()));
            for (JsonNode info : infos(station, gaps)) {
                bytes += info.at("/state/bytes").asLong(0);
                origins(info.path("config")).forEach(origin -> needed.add(stationsByStream.getOrDefault(origin, "")));
                if (StationsReply.isStream(station.name())) {
                    subjects.put(
                            station.name(),
                            info.at("/config/subjects")
                                    .valueStream()
                                    .map(JsonNode::asString)
                                    .toList());
                }
            }
            dependencies.put(station.name(), needed);
        }
        return new BackupManifest(
                UUID.randomUUID().toString(),
                clock.millis(),
                Release.current().version(),
                true,
                bytes,
                dependentsFirst(included, dependencies),
                subjects,
                digests(metadata.schemas()),
                metadata.users().stream().map(User::name).toList(),
                metadata.webhooks().stream()
                        .map(webhook -> String.valueOf(webhook.name()))
                        .toList());
    }

    /// Empty for a station that was just deleted.
    private List<JsonNode> infos(StationsReply.Station station, BackupGaps gaps) {
        List<JsonNode> infos = new ArrayList<>();
        for (StationsReply.Partition partition : station.partitions()) {
            try {
                if (!gaps.isUnreachable(partition)) {
                    infos.add(stations.info(station, partition));
                }
            } catch (Refusal e) {
                if (e.kind() == Refusal.Kind.UNKNOWN) {
                    return List.of();
                }
                gaps.onUnreachable(station, partition, e.text());
            } catch (BrokerException e) {
                gaps.onUnreachable(station, partition, e.text());
            }
        }
        return infos;
    }

    private static Stream<String> origins(JsonNode config) {
        return Stream.concat(
                        Stream.of(config.path("mirror")), config.path("sources").valueStream())
                .map(origin -> origin.path("name").asString(""));
    }

    /// A mirror that was copied after its origin could be ahead of it, and would skip messages after a restore.
    private static List<StationsReply.Station> dependentsFirst(
            List<StationsReply.Station> stations, Map<String, List<String>> dependencies) {
        Map<String, StationsReply.Station> unvisited = new HashMap<>();
        stations.forEach(station -> unvisited.put(station.name(), station));
        List<StationsReply.Station> dependenciesFirst = new ArrayList<>();
        stations.forEach(station -> visit(station.name(), unvisited, dependencies, dependenciesFirst));
        return dependenciesFirst.reversed();
    }

    private static void visit(
            String name,
            Map<String, StationsReply.Station> unvisited,
            Map<String, List<String>> dependencies,
            List<StationsReply.Station> order) {
        StationsReply.Station station = unvisited.remove(name);
        if (station != null) {
            dependencies.getOrDefault(name, List.of()).forEach(next -> visit(next, unvisited, dependencies, order));
            order.add(station);
        }
    }

    private List<BackupManifest.SchemaDigest> digests(List<Schema> all) {
        SchemaCatalog catalog = SchemaCatalog.load(schemas);
        return all.stream()
                .map(schema -> new BackupManifest.SchemaDigest(
                        schema.name(),
                        SchemaCopies.digests(schema),
                        schema.versions().stream()
                                .flatMap(version -> catalog.referencedVersions(schema, version).keySet().stream())
                                .distinct()
                                .toList()))
                .toList();
    }
}
