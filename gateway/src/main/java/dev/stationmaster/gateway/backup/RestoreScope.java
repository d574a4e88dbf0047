package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.sdk.Name;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The part of a backup that one restore selects, and the names and retentions that it gets. Immutable.
final class RestoreScope {
    private static final String BY_AGE = "message_age_sec";
    private static final Pattern STREAM_NAME = Pattern.compile("[A-Za-z0-9_-]{1,200}");

    /// @param original as it is in the backup
    /// @param wanted as it is to be created; its partitions are still those of the original
    record Target(StationsReply.Station original, StationsReply.Station wanted) {
        boolean isRenamed() {
            return !original.name().equals(wanted.name());
        }

        /// The stream's configuration. A renamed one neither captures, copies nor republishes what its original does.
        ObjectNode config(BackupFormat.StreamHeader header) {
            ObjectNode config = header.config().deepCopy().asObject();
            if (wanted.retentionValue() != original.retentionValue()) {
                config.put("max_age", TimeUnit.SECONDS.toNanos(wanted.retentionValue()));
            }
            if (isRenamed()) {
                config.put("name", wanted.internalName())
                        .remove(List.of("mirror", "mirror_direct", "sources", "republish", "subject_transform"));
                ArrayNode subjects = config.putArray("subjects");
                subjects().forEach(subjects::add);
            }
            return config;
        }

        /// Of a renamed plain stream.
        List<String> subjects() {
            String prefix = subjectPrefix(wanted);
            return switch (StoredKind.ofName(wanted.name())) {
                case BUCKET -> List.of(prefix + ">");
                case OBJECT_STORE -> List.of(prefix + "C.>", prefix + "M.>");
                default -> List.of(wanted.internalName());
            };
        }
    }

    private final BackupManifest selected;
    private final RestoreOptions options;
    private final List<Target> targets;

    /// @throws Refusal for a station that is not in the backup, or an invalid name
    RestoreScope(BackupManifest backup, RestoreOptions options) {
        this.selected = backup.select(options.stations());
        this.options = options;
        this.targets = options.only().isEmpty()
                ? selected.stations().stream()
                        .map(station -> new Target(station, adapt(station)))
                        .toList()
                : List.of();
        for (StoredKind kind : List.of(StoredKind.USER, StoredKind.WEBHOOK)) {
            if (options.only().contains(kind) && !selected.wholeCluster()) {
                throw Refusal.invalid(
                        "Cannot restore " + kind.plural() + " from a backup or selection of some stations");
            }
        }
    }

    /// The start of the subjects that contain the name of a station or bucket; `""` for another stream.
    static String subjectPrefix(StationsReply.Station station) {
        StoredKind kind = StoredKind.ofName(station.name());
        String name = station.name().substring(kind.namePrefix().length());
        return switch (kind) {
            case STATION -> station.internalName() + "$";
            case BUCKET -> "$KV." + name + ".";
            case OBJECT_STORE -> "$O." + name + ".";
            default -> "";
        };
    }

    private StationsReply.Station adapt(StationsReply.Station station) {
        StoredKind kind = StoredKind.ofName(station.name());
        String name = options.name().isEmpty() ? station.name() : newName(kind);
        // The age limit of a bucket is the TTL of its keys, on which locks and sessions rely.
        boolean keepsLonger = (kind == StoredKind.STATION || kind == StoredKind.STREAM)
                && station.retentionType().equals(BY_AGE)
                && station.retentionValue() < options.retentionSeconds();
        return new StationsReply.Station(
                name,
                kind == StoredKind.STATION ? name.replace('.', '#') : name.substring(StationsReply.STREAM.length()),
                station.createdBy(),
                station.createdAt(),
                station.retentionType(),
                keepsLonger ? options.retentionSeconds() : station.retentionValue(),
                station.storage(),
                station.replicas(),
                station.idempotencyWindowMs(),
                station.dlsPoison(),
                station.dlsSchemaverse(),
                station.dlsStation().equals(name) ? "" : station.dlsStation(),
                station.schema(),
                station.enforced(),
                station.partitions(),
                station.terms());
    }

    /// A stream's new name may be given with or without the prefix of its kind.
    private String newName(StoredKind kind) {
        String given = options.name();
        if (kind == StoredKind.STATION) {
            try {
                return Name.ofStation(given).external();
            } catch (Name.InvalidNameException e) {
                throw Refusal.invalid(String.valueOf(e.getMessage()));
            }
        }
        String own = given.startsWith(kind.namePrefix())
                ? given.substring(kind.namePrefix().length())
                : given;
        if (!STREAM_NAME.matcher(own).matches() || StoredKind.ofName(kind.namePrefix() + own) != kind) {
            throw Refusal.invalid("Invalid new name '" + given + "' for a " + kind.label()
                    + ": use 1 to 200 letters, digits, hyphens and underscores, not starting with KV_ or OBJ_");
        }
        return kind.namePrefix() + own;
    }

    RestoreOptions options() {
        return options;
    }

    /// The selected part, with the names of the backup.
    BackupManifest selected() {
        return selected;
    }

    /// The stations and streams to create, each before those that it depends on.
    List<Target> targets() {
        return targets;
    }

    /// What is to be created, with its new names.
    BackupManifest manifest() {
        Map<String, List<String>> subjects = new HashMap<>(selected.subjects());
        targets.stream()
                .filter(target -> target.isRenamed()
                        && StationsReply.isStream(target.wanted().name()))
                .forEach(target -> subjects.put(target.wanted().name(), target.subjects()));

        return new BackupManifest(
                selected.id(),
                selected.createdAtMillis(),
                selected.release(),
                selected.wholeCluster(),
                selected.estimatedBytes(),
                targets.stream().map(Target::wanted).toList(),
                subjects,
                options.includes(StoredKind.SCHEMA) ? selected.schemas() : List.of(),
                options.includes(StoredKind.USER) ? selected.users() : List.of(),
                options.includes(StoredKind.WEBHOOK) ? selected.webhooks() : List.of());
    }

    BackupMetadata metadata(BackupMetadata all) {
        BackupMetadata metadata = all.select(selected);
        return targets.stream()
                .filter(Target::isRenamed)
                .findFirst()
                .map(target -> metadata.forCopy(
                        target.original().name(), target.wanted().name()))
                .orElse(metadata);
    }
}
