package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClusterDefinitions.StationDefinition;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationRequest;
import dev.stationmaster.gateway.station.LossPreviews;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.station.StationEditor;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Plans the changes to stations. Confined to one thread.
final class StationDefinitions {

    private static final String KIND = "station";
    private static final String ACK_BASED = "ack_based";
    private static final int QUEUE_REPLICAS = 3;

    private final StationAdmin stations;
    private final TagStore tags;
    private final Predicate<String> schemaExists;
    private final Predicate<String> isCreatedByQueue;
    private final int replicasMax;
    private final String user;

    StationDefinitions(
            StationAdmin stations,
            TagStore tags,
            Predicate<String> schemaExists,
            Predicate<String> isCreatedByQueue,
            int replicasMax,
            String user) {
        this.isCreatedByQueue = isCreatedByQueue;
        this.stations = stations;
        this.tags = tags;
        this.schemaExists = schemaExists;
        this.replicasMax = replicasMax;
        this.user = user;
    }

    void plan(@Nullable List<StationDefinition> definitions, DefinitionsPlan plan) {
        Map<String, StationDefinition> wanted = DefinitionsPlan.byName(KIND, definitions, StationDefinition::name);
        Map<String, StationsReply.Station> existing = new HashMap<>();
        stations.all().forEach(station -> existing.put(station.name(), station));
        wanted.forEach((name, definition) -> DefinitionsPlan.validate(KIND, name, () -> {
            checkValues(definition);
            String target = lower(definition.dlsStation(), "");
            if (target.equals(name)) {
                throw Refusal.invalid("a station cannot be its own dead-letter station");
            }
            if (!target.isEmpty()
                    && !wanted.containsKey(target)
                    && !existing.containsKey(target)
                    && !isCreatedByQueue.test(target)) {
                throw Refusal.invalid("dead-letter station " + target + " not found");
            }
            StationsReply.Station current = existing.get(name);
            if (current == null) {
                planCreation(name, definition, plan);
            } else {
                planUpdate(current, definition, plan);
            }
        }));
    }

    /// The brokers replace these values silently, so the definition would never match.
    private void checkValues(StationDefinition wanted) {
        requireAtLeast("partitions", wanted.partitions(), 1);
        requireAtLeast("idempotencyWindowMillis", wanted.idempotencyWindowMillis(), 100);
        if (!ACK_BASED.equals(wanted.retentionType())) {
            requireAtLeast("retentionValue", wanted.retentionValue(), 1);
        }
        if (wanted.replicas() != null && !List.of(1, 3, 5).contains(wanted.replicas())) {
            throw Refusal.invalid("replicas must be 1, 3 or 5, but is " + wanted.replicas());
        }
        String schema = lower(wanted.schema(), "");
        if (!schema.isEmpty() && !schemaExists.test(schema)) {
            throw Refusal.invalid("schema " + schema + " not found");
        }
    }

    private static void requireAtLeast(String field, @Nullable Number value, long min) {
        if (value != null && value.longValue() < min) {
            throw Refusal.invalid(field + " must be at least " + min + ", but is " + value);
        }
    }

    private void planCreation(String name, StationDefinition wanted, DefinitionsPlan plan) {
        requireRetentionValue(wanted);
        boolean isQueue = isCreatedByQueue.test(name);
        int requested =
                isQueue ? Math.min(QUEUE_REPLICAS, replicasMax) : Objects.requireNonNullElse(wanted.replicas(), 1);
        int replicas = Math.min(requested, replicasMax);
        StationRequest request = new StationRequest(
                name,
                wanted.retentionValue() == null
                        ? wanted.retentionType()
                        : Objects.requireNonNullElse(wanted.retentionType(), "message_age_sec"),
                wanted.retentionValue(),
                wanted.partitions(),
                replicas,
                wanted.storage(),
                wanted.idempotencyWindowMillis(),
                wanted.dlsPoison(),
                wanted.dlsSchemaverse(),
                null);
        stations.validate(request);
        if (replicas < requested) {
            plan.note("Station " + name + " gets " + replicas + " instead of " + requested
                    + " replicas, the limit of this cluster.");
        }
        List<String> details = new ArrayList<>();
        details.add("partitions: " + Objects.requireNonNullElse(wanted.partitions(), 1));
        details.add("replicas: " + replicas);
        planLinks(name, Links.NONE, wanted, new ArrayList<>(), plan);
        plan.create(KIND, name, details, isQueue ? () -> adjust(name, wanted) : () -> stations.create(request, user));
    }

    /// Gives the station that a queue has just created the rest of its settings.
    private void adjust(String name, StationDefinition wanted) {
        StationsReply.Station created = stations.get(name);
        StationChange change = settingsChange(created, wanted, new ArrayList<>());
        if (!change.changesNothing()) {
            stations.update(created, change);
        }
    }

    private static void requireRetentionValue(StationDefinition wanted) {
        String type = wanted.retentionType();
        if (type != null && !type.equals(ACK_BASED) && wanted.retentionValue() == null) {
            throw Refusal.invalid("retentionType " + type + " requires retentionValue");
        }
    }

    private void planUpdate(StationsReply.Station current, StationDefinition wanted, DefinitionsPlan plan) {
        String name = current.name();
        List<String> fixed = new ArrayList<>();
        DefinitionsPlan.compare(fixed, "partitions", current.partitions().size(), wanted.partitions());
        DefinitionsPlan.compare(
                fixed,
                "storage",
                current.storage(),
                lower(wanted.storage(), current.storage()).replace("disk", "file"));
        if (!fixed.isEmpty()) {
            throw Refusal.invalid("an existing station cannot change " + String.join(", ", fixed));
        }
        if (wanted.replicas() != null && wanted.replicas() != current.replicas()) {
            plan.note("The replicas of station " + name + " remain " + current.replicas() + " instead of "
                    + wanted.replicas() + "; to change them, run: stationmaster station edit " + name + " --replicas "
                    + wanted.replicas());
        }
        List<String> details = new ArrayList<>();
        StationChange change = settingsChange(current, wanted, details);
        if (!change.changesNothing()) {
            stations.update(current, change.tried(true));
        }
        if (change.retentionType() != null) {
            plan.note("The new retention of station " + name + " also applies to its stored messages.");
            plan.addLoss(new LossPreviews(stations).ofRetention(current, change).loss());
        }
        List<String> currentTags = tags.of(TagStore.Kind.STATION, name).stream()
                .map(Tag::name)
                .sorted()
                .toList();
        Links links = new Links(current.dlsStation(), current.schema(), current.enforced(), currentTags);
        planLinks(name, links, wanted, details, plan);
        plan.update(KIND, name, details, () -> {
            if (!change.changesNothing()) {
                stations.update(current, change);
            }
        });
    }

    private static StationChange settingsChange(
            StationsReply.Station current, StationDefinition wanted, List<String> details) {
        String type = Objects.requireNonNullElse(wanted.retentionType(), current.retentionType());
        boolean changesType = DefinitionsPlan.compare(details, "retentionType", current.retentionType(), type);
        if (changesType) {
            requireRetentionValue(wanted);
        }
        boolean changesValue = !type.equals(ACK_BASED)
                && DefinitionsPlan.compare(
                        details, "retentionValue", current.retentionValue(), wanted.retentionValue());
        boolean changesRetention = changesType || changesValue;
        return new StationChange(
                changesRetention ? type : null,
                changesRetention ? wanted.retentionValue() : null,
                ifChanged(
                        details,
                        "idempotencyWindowMillis",
                        current.idempotencyWindowMs(),
                        wanted.idempotencyWindowMillis()),
                ifChanged(details, "dlsPoison", current.dlsPoison(), wanted.dlsPoison()),
                ifChanged(details, "dlsSchemaverse", current.dlsSchemaverse(), wanted.dlsSchemaverse()),
                null,
                null,
                null,
                null);
    }

    private static <T> @Nullable T ifChanged(List<String> details, String field, T current, @Nullable T wanted) {
        return DefinitionsPlan.compare(details, field, current, wanted) ? wanted : null;
    }

    /// What a station refers to.
    private record Links(String dlsStation, String schema, boolean enforced, List<String> tags) {

        static final Links NONE = new Links("", "", false, List.of());
    }

    /// These are set last, when all stations exist.
    private void planLinks(
            String name, Links current, StationDefinition wanted, List<String> details, DefinitionsPlan plan) {
        String target = lower(wanted.dlsStation(), current.dlsStation());
        if (DefinitionsPlan.compare(details, "dlsStation", current.dlsStation(), target)) {
            plan.finishWith(KIND, name, () -> stations.update(stations.get(name), StationChange.ofDlsStation(target)));
        }
        String schema = lower(wanted.schema(), current.schema());
        boolean enforced = Objects.requireNonNullElse(wanted.enforced(), current.enforced() && !schema.isEmpty());
        if (enforced && schema.isEmpty()) {
            throw Refusal.invalid("enforced requires a schema");
        }
        boolean changesSchema = DefinitionsPlan.compare(details, "schema", current.schema(), schema);
        if (DefinitionsPlan.compare(details, "enforced", current.enforced(), enforced) || changesSchema) {
            plan.finishWith(
                    KIND,
                    name,
                    schema.isEmpty()
                            ? () -> stations.detachSchema(name, user)
                            : () -> stations.attachSchema(name, schema, enforced, user));
        }
        List<String> wantedTags = Objects.requireNonNullElse(wanted.tags(), current.tags()).stream()
                .map(tag -> StationEditor.tag("tags", Objects.requireNonNullElse(tag, "")))
                .distinct()
                .sorted()
                .toList();
        if (DefinitionsPlan.compare(details, "tags", current.tags(), wantedTags)) {
            plan.finishWith(KIND, name, () -> setTags(name, current.tags(), wantedTags));
        }
    }

    private void setTags(String name, List<String> current, List<String> wanted) {
        wanted.forEach(tag -> tags.attach(TagStore.Kind.STATION, name, tag, Tag.DEFAULT_COLOR));
        current.stream()
                .filter(tag -> !wanted.contains(tag))
                .forEach(tag -> tags.detach(TagStore.Kind.STATION, name, tag));
    }

    private static String lower(@Nullable String value, String otherwise) {
        return value == null ? otherwise : value.toLowerCase(Locale.ROOT);
    }
}
