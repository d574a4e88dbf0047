package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClusterDefinitions.StreamDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Plans the changes to plain streams, buckets and object stores. Confined to one thread.
final class StreamDefinitions {
    private static final String REPLICAS = "num_replicas";

    /// Lowering one removes messages. Values below 1 mean no limit.
    private static final List<String> LIMITS = List.of("max_age", "max_bytes", "max_msgs", "max_msgs_per_subject");

    private final StreamConfigs configs;
    private final Inventory inventory;
    private final int replicasMax;

    StreamDefinitions(StreamConfigs configs, Inventory inventory, int replicasMax) {
        this.configs = configs;
        this.inventory = inventory;
        this.replicasMax = replicasMax;
    }

    void plan(StoredKind kind, @Nullable List<StreamDefinition> definitions, DefinitionsPlan plan) {
        Map<String, Inventory.Item> existing = new HashMap<>();
        inventory.where(kind::equals).forEach(item -> existing.put(item.name(), item));
        DefinitionsPlan.byExactName(kind.label(), definitions, StreamDefinition::name)
                .forEach((name, definition) -> DefinitionsPlan.validate(kind.label(), name, () -> {
                    Map<String, Object> wanted = Objects.requireNonNullElse(definition.config(), Map.of());
                    check(kind, name, wanted);
                    Inventory.Item current = existing.get(name);
                    if (current == null) {
                        planCreation(kind, name, wanted, plan);
                    } else {
                        planUpdate(current, wanted, plan);
                    }
                }));
    }

    private static void check(StoredKind kind, String name, Map<String, Object> wanted) {
        StoredKind actual = StoredKind.ofName(kind.namePrefix() + name);
        if (actual != kind && actual != StoredKind.STREAM) {
            throw Refusal.invalid("its name is reserved for " + actual.plural());
        }
        for (String field : wanted.keySet()) {
            if (!field.equals(field.toLowerCase(Locale.ROOT)) || StreamConfigs.NOT_DEFINABLE.contains(field)) {
                throw Refusal.invalid("config must not have the field '" + field + "'");
            }
        }
    }

    private void planCreation(StoredKind kind, String name, Map<String, Object> wanted, DefinitionsPlan plan) {
        Map<String, Object> merged = StreamConfigs.defaults(kind, name);
        merged.putAll(wanted);
        Map<String, Object> config = configs.validate(merged, null);
        if (config.get("subjects") instanceof List<?> subjects) {
            for (Object subject : subjects) {
                List<String> others = configs.capturing(subject.toString());
                if (!others.isEmpty()) {
                    throw Refusal.invalid("its subject " + subject + " overlaps stream " + others.getFirst());
                }
            }
        }
        long requested = number(config, REPLICAS);
        if (requested > replicasMax) {
            config.put(REPLICAS, replicasMax);
            plan.note("The " + kind.label() + " " + name + " gets " + replicasMax + " instead of " + requested
                    + " replicas, the limit of this cluster.");
        }
        plan.create(
                kind.label(),
                name,
                List.of("replicas: " + config.get(REPLICAS)),
                () -> configs.write("CREATE", config));
    }

    private void planUpdate(Inventory.Item item, Map<String, Object> wanted, DefinitionsPlan plan) {
        JsonNode info = configs.info(item);
        Map<String, Object> current = configs.configOf(info);
        Map<String, Object> merged = new HashMap<>(current);
        merged.putAll(wanted);
        long replicas = number(configs.validate(merged, null), REPLICAS);
        if (replicas != number(current, REPLICAS)) {
            plan.note("The replicas of " + item.describe() + " remain " + current.get(REPLICAS) + " instead of "
                    + replicas + "; to change them, run: stationmaster station edit "
                    + item.station().name()
                    + " --replicas " + replicas);
        }
        merged.put(REPLICAS, number(current, REPLICAS));
        Map<String, Object> config = configs.validate(merged, null);
        List<String> details = new ArrayList<>();
        Set<String> fields = new TreeSet<>(current.keySet());
        fields.addAll(config.keySet());
        for (String field : fields) {
            DefinitionsPlan.compare(
                    details, field, current.getOrDefault(field, "unset"), config.getOrDefault(field, "unset"));
        }
        if (!details.isEmpty()) {
            configs.validate(config, current);
            requireNoLoss(current, config, info.at("/state/messages").asLong(0));
        }
        plan.update(item.kind().label(), item.name(), details, () -> configs.write("UPDATE", config));
    }

    private static void requireNoLoss(Map<String, Object> current, Map<String, Object> wanted, long messages) {
        List<String> removing = new ArrayList<>();
        DefinitionsPlan.compare(removing, "retention", current.get("retention"), wanted.get("retention"));
        for (String limit : LIMITS) {
            long before = number(current, limit);
            long after = number(wanted, limit);
            if (after > 0 && (before <= 0 || after < before)) {
                DefinitionsPlan.compare(removing, limit, before, after);
            }
        }
        if (messages > 0 && !removing.isEmpty()) {
            throw Refusal.invalid(String.join(", ", removing) + " could remove some of its " + messages
                    + " messages; make that change with 'station edit' or a NATS client");
        }
    }

    private static long number(Map<String, Object> config, String field) {
        return config.get(field) instanceof Number number ? number.longValue() : 0;
    }
}
