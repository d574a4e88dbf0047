package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// What a backup contains. It is the first entry of the file, and has no secrets.
///
/// @param id unique to this backup
/// @param createdAtMillis when the backup began, since 1970
/// @param wholeCluster whether it has the users, webhooks and cluster settings
/// @param estimatedBytes the size of the messages when the backup began
/// @param stations stations and plain streams, each before those that it copies from or sends dead letters to
/// @param subjects of each plain stream, by its name in `stations`
public record BackupManifest(
        String id,
        long createdAtMillis,
        String release,
        boolean wholeCluster,
        long estimatedBytes,
        List<StationsReply.Station> stations,
        Map<String, List<String>> subjects,
        List<SchemaDigest> schemas,
        List<String> users,
        List<String> webhooks) {

    /// @param versions SHA-256 of each version, oldest first
    /// @param references the other schemas that any version uses
    public record SchemaDigest(String name, List<String> versions, List<String> references) {

        public SchemaDigest {
            versions = List.copyOf(versions);
            references = List.copyOf(references);
        }
    }

    public BackupManifest {
        Objects.requireNonNull(id, "id");
        stations = List.copyOf(stations);
        subjects = Map.copyOf(subjects);
        schemas = List.copyOf(schemas);
        users = List.copyOf(users);
        webhooks = List.copyOf(webhooks);
    }

    /// Only these stations and the schemas that they need; everything if there are no names.
    ///
    /// @throws Refusal `UNKNOWN` for a station that is not in the backup
    public BackupManifest select(List<String> names) {
        if (names.isEmpty()) {
            return this;
        }
        List<String> wanted = names.stream().map(StationsReply::nameOf).toList();
        for (String name : wanted) {
            if (stations.stream().noneMatch(station -> station.name().equals(name))) {
                throw new Refusal(
                        Refusal.Kind.UNKNOWN, "SM-STATION-UNKNOWN", "Station " + name + " is not in the backup");
            }
        }
        List<StationsReply.Station> selected = stations.stream()
                .filter(station -> wanted.contains(station.name()))
                .toList();
        return new BackupManifest(
                id,
                createdAtMillis,
                release,
                false,
                estimatedBytes,
                selected,
                subjects,
                schemasOf(selected),
                List.of(),
                List.of());
    }

    /// The stations and streams without the internal ones, for counts and lists.
    public List<StationsReply.Station> listed() {
        return stations.stream()
                .filter(station -> !StationsReply.isInternal(station.name()))
                .toList();
    }

    /// The same without these stations.
    public BackupManifest without(List<String> names) {
        return new BackupManifest(
                id,
                createdAtMillis,
                release,
                wholeCluster,
                estimatedBytes,
                stations.stream()
                        .filter(station -> !names.contains(station.name()))
                        .toList(),
                subjects,
                schemas,
                users,
                webhooks);
    }

    private List<SchemaDigest> schemasOf(List<StationsReply.Station> selected) {
        Set<String> needed = new HashSet<>();
        for (StationsReply.Station station : selected) {
            needed.add(station.schema());
            station.terms().forEach(term -> needed.add(term.schema()));
        }
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = false;
            for (SchemaDigest schema : schemas) {
                hasGrown |= needed.contains(schema.name()) && needed.addAll(schema.references());
            }
        }
        return schemas.stream().filter(schema -> needed.contains(schema.name())).toList();
    }
}
