package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.ClusterDefinitions.SchemaDefinition;
import dev.stationmaster.gateway.contract.ClusterDefinitions.StationDefinition;
import dev.stationmaster.gateway.contract.ClusterDefinitions.UserDefinition;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.station.AmqpAdmin;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaVersion;
import dev.stationmaster.metadata.Tag;
import dev.stationmaster.metadata.TagStore;
import dev.stationmaster.metadata.User;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Reads the current definitions, sorted by name. Thread-safe.
public final class DefinitionsExport {

    private final BrokerLink link;
    private final MetadataStores stores;
    private final UserAdmin users;

    public DefinitionsExport(StationAdmin stations, MetadataStores stores, UserAdmin users) {
        this.link = stations.link();
        this.stores = stores;
        this.users = users;
    }

    public ClusterDefinitions export() {
        Inventory inventory = new StationAdmin(link).inventory();
        AmqpDefinitions topology = new AmqpAdmin(link).export();
        ClusterDefinitions.Builder definitions = ClusterDefinitions.builder();
        for (StoredKind kind : StoredKind.inDefinitions()) {
            List<Inventory.Item> items = inventory.where(kind::equals);
            switch (kind) {
                case SCHEMA -> definitions.schemas(schemas());
                case EXCHANGE -> definitions.exchanges(topology.exchanges());
                case QUEUE -> definitions.queues(topology.queues());
                case STATION -> definitions.stations(stations(items));
                case STREAM -> definitions.streams(streams(items));
                case BUCKET -> definitions.buckets(streams(items));
                case OBJECT_STORE -> definitions.objectStores(streams(items));
                case BINDING -> definitions.bindings(topology.bindings());
                case USER -> definitions.users(users());
                case CONSUMER -> new GroupDefinitions(new StationAdmin(link), inventory).exportTo(definitions);
                default -> throw new IllegalStateException("No step exports " + kind.plural());
            }
        }
        return definitions.build();
    }

    private List<StationDefinition> stations(List<Inventory.Item> items) {
        Map<String, List<Tag>> tags = stores.tags().ofAll(TagStore.Kind.STATION);
        return items.stream()
                .map(item -> of(item.station(), tags.getOrDefault(item.name(), List.of())))
                .toList();
    }

    private List<ClusterDefinitions.StreamDefinition> streams(List<Inventory.Item> items) {
        return items.stream().map(this::definitionOf).flatMap(Optional::stream).toList();
    }

    /// Empty if it was just deleted.
    private Optional<ClusterDefinitions.StreamDefinition> definitionOf(Inventory.Item item) {
        try {
            return Optional.of(new StreamConfigs(link).definitionOf(item));
        } catch (Refusal | BrokerException e) {
            if (e instanceof Refusal refusal && refusal.kind() == Refusal.Kind.UNKNOWN) {
                return Optional.empty();
            }
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "SM-DEFINITIONS-FAILED",
                    "Failed to read the configuration of " + item.describe() + ": " + e.getMessage());
        }
    }

    private List<SchemaDefinition> schemas() {
        return stores.schemas().all().stream()
                .sorted(Comparator.comparing(Schema::name))
                .map(DefinitionsExport::of)
                .toList();
    }

    private List<UserDefinition> users() {
        return users.all().stream()
                .filter(user -> user.type() != User.UserType.ROOT)
                .map(DefinitionsExport::of)
                .toList();
    }

    static StationDefinition of(StationsReply.Station station, List<Tag> tags) {
        return new StationDefinition(
                station.name(),
                station.partitions().size(),
                station.replicas(),
                station.storage(),
                station.retentionType(),
                station.retentionType().equals("ack_based") ? null : station.retentionValue(),
                station.idempotencyWindowMs(),
                station.dlsPoison(),
                station.dlsSchemaverse(),
                station.dlsStation(),
                station.schema(),
                station.enforced(),
                tags.stream().map(Tag::name).sorted().toList());
    }

    private static SchemaDefinition of(Schema schema) {
        SchemaVersion active = schema.activeVersion().orElse(schema.versions().getFirst());
        return new SchemaDefinition(
                schema.name(),
                schema.type(),
                SchemaRule.valueOf(schema.rule().toUpperCase(Locale.ROOT)),
                active.messageStructName().isEmpty() ? null : active.messageStructName(),
                active.content());
    }

    static UserDefinition of(User user) {
        Role role = user.permissions()
                .map(lists -> new Role(lists.allowRead(), lists.allowWrite(), lists.denyRead(), lists.denyWrite()))
                .orElse(null);
        return new UserDefinition(
                user.name(),
                UserKind.valueOf(user.type().name()),
                user.profile().description(),
                role == null ? Boolean.TRUE : null,
                role);
    }
}
