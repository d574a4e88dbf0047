package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.ClusterDefinitions.SchemaDefinition;
import dev.stationmaster.gateway.contract.ClusterDefinitions.StationDefinition;
import dev.stationmaster.gateway.contract.ClusterDefinitions.UserDefinition;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.SchemaRule;
import dev.stationmaster.gateway.contract.UserKind;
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

/// Reads the current definitions, sorted by name. Thread-safe.
public final class DefinitionsExport {

    private final StationAdmin stations;
    private final MetadataStores stores;
    private final UserAdmin users;

    public DefinitionsExport(StationAdmin stations, MetadataStores stores, UserAdmin users) {
        this.stations = stations;
        this.stores = stores;
        this.users = users;
    }

    public ClusterDefinitions export() {
        Map<String, List<Tag>> tags = stores.tags().ofAll(TagStore.Kind.STATION);
        return new ClusterDefinitions(
                ClusterDefinitions.FORMAT_VERSION,
                stations.all().stream()
                        .map(station -> of(station, tags.getOrDefault(station.name(), List.of())))
                        .toList(),
                stores.schemas().all().stream()
                        .sorted(Comparator.comparing(Schema::name))
                        .map(DefinitionsExport::of)
                        .toList(),
                users.all().stream()
                        .filter(user -> user.type() != User.UserType.ROOT)
                        .map(DefinitionsExport::of)
                        .toList());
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
