package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.ClusterDefinitions.GroupDefinition;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.group.GroupPolicies;
import dev.stationmaster.gateway.group.PolicyText;
import dev.stationmaster.gateway.sdk.Name;
import dev.stationmaster.gateway.station.StationAdmin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Exports and plans the order and retry settings of consumer groups. Confined to one thread.
final class GroupDefinitions {
    private static final String KIND = StoredKind.CONSUMER.label();

    private final StationAdmin stations;
    private final GroupPolicies policies;
    private final Map<String, StationsReply.Station> existing = new LinkedHashMap<>();

    GroupDefinitions(StationAdmin stations, Inventory inventory) {
        this.stations = stations;
        this.policies = new GroupPolicies(stations.link());
        inventory
                .where(StoredKind::isInDefinitions)
                .forEach(item -> existing.put(item.station().name(), item.station()));
    }

    /// Only the groups that have a setting.
    void exportTo(ClusterDefinitions.Builder target) {
        GroupPolicies.All all = policies.readAll(List.copyOf(existing.values()));
        List<GroupDefinition> definitions = new ArrayList<>();
        all.policies()
                .forEach((station, groups) -> groups.forEach((name, policy) -> definitions.add(new GroupDefinition(
                        station, name, policy.orderBy(), policy.onDeadLetter(), policy.retryBackoff()))));
        target.groups(definitions).groupsUnknownIn(all.unknownIn());
    }

    /// @param isPlanned whether the definitions create a station or stream of this name
    void plan(ClusterDefinitions definitions, Predicate<String> isPlanned, DefinitionsPlan plan) {
        if (definitions.groupsUnknownIn() != null) {
            plan.note("The definitions may lack the order and retry settings of groups in "
                    + String.join(", ", definitions.groupsUnknownIn())
                    + ", because a partition had no leader when they were exported.");
        }
        DefinitionsPlan.byExactName(KIND, definitions.groups(), GroupDefinitions::label)
                .forEach((label, definition) ->
                        DefinitionsPlan.validate(KIND, label, () -> plan(label, definition, isPlanned, plan)));
    }

    private static @Nullable String label(GroupDefinition definition) {
        return definition.name() == null
                ? null
                : StationsReply.nameOf(Objects.requireNonNullElse(definition.station(), "")) + "/" + definition.name();
    }

    private void plan(String label, GroupDefinition definition, Predicate<String> isPlanned, DefinitionsPlan plan) {
        if (definition.station() == null) {
            throw Refusal.invalid("the field 'station' is missing");
        }
        String station = StationsReply.nameOf(definition.station());
        String name = String.valueOf(definition.name());
        GroupChange change = GroupChange.builder()
                .orderBy(definition.orderBy())
                .onDeadLetter(definition.onDeadLetter())
                .retryBackoff(definition.retryBackoff())
                .build();
        List<String> settings = new ArrayList<>();
        compare(settings, new GroupPolicies.Current(PolicyText.NONE, false), change);
        StationsReply.Station found = existing.get(station);
        if (found == null && !isPlanned.test(station)) {
            throw Refusal.invalid("station " + station + " not found");
        }
        Map<Integer, GroupPolicies.Current> partitions = found == null ? Map.of() : policies.read(found, name);
        if (found != null && !partitions.isEmpty()) {
            planUpdate(label, found, name, partitions, change, plan);
        } else if (StationsReply.isStream(station)) {
            // Its client chooses its filters and whether it pushes, and could not change these later.
            plan.note("Consumer " + label
                    + " does not exist. Apply the definitions again after its client has created it.");
        } else {
            if (!Name.of("Group", name).external().equals(name)) {
                throw Refusal.invalid("the name of a new group must be in lowercase, as the SDKs write it");
            }
            plan.create(KIND, label, settings, () -> {});
            plan.finishWith(KIND, label, () -> policies.createOrChange(stations.get(station), name, change));
        }
    }

    private void planUpdate(
            String label,
            StationsReply.Station station,
            String name,
            Map<Integer, GroupPolicies.Current> partitions,
            GroupChange change,
            DefinitionsPlan plan) {
        List<String> details = new ArrayList<>();
        partitions.values().forEach(current -> compare(details, current, change));
        if (partitions.size() < station.partitions().size()) {
            details.add("partitions: " + partitions.size() + " -> "
                    + station.partitions().size());
        }
        plan.update(
                KIND,
                label,
                details.stream().distinct().toList(),
                () -> policies.createOrChange(station, name, change));
    }

    private static void compare(List<String> details, GroupPolicies.Current current, GroupChange change) {
        PolicyText before = current.policy();
        PolicyText next = before.with(change);
        DefinitionsPlan.compare(details, "orderBy", before.orderBy(), next.orderBy());
        DefinitionsPlan.compare(details, "onDeadLetter", before.onDeadLetter(), next.onDeadLetter());
        DefinitionsPlan.compare(details, "retryBackoff", before.retryBackoff(), next.retryBackoff());
        if (current.isStrict() && change.orderBy() != null && next.hasOrderKey()) {
            DefinitionsPlan.compare(details, "strict", true, false);
        }
    }
}
