package dev.stationmaster.gateway.definitions;

import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.cluster.ClusterSize;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.station.AmqpAdmin;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.MetadataStores;
import java.time.Duration;
import java.util.Objects;

/// Makes the cluster match definitions. It validates all of them before the first change, and removes no definition.
/// A shorter retention deletes messages, which the result reports. Thread-safe.
public final class DefinitionsApplier {
    /// Below the two minutes in which a request must have its response.
    private static final Duration EXECUTION_MAX = Duration.ofSeconds(90);

    private final BrokerLink link;
    private final MetadataStores stores;
    private final SchemaAdmin schemaAdmin;
    private final UserAdmin userAdmin;

    public DefinitionsApplier(BrokerLink link, MetadataStores stores, SchemaAdmin schemaAdmin, UserAdmin userAdmin) {
        this.link = link;
        this.stores = stores;
        this.schemaAdmin = schemaAdmin;
        this.userAdmin = userAdmin;
    }

    /// @throws Refusal naming the first invalid definition, or the change that failed
    public DefinitionsRequest.Changes apply(DefinitionsRequest request, Rights rights) throws InterruptedException {
        DefinitionsPlan plan = new DefinitionsPlan();
        boolean allowsShortPasswords = Boolean.TRUE.equals(request.allowShortPasswords());
        UserDefinitions users = new UserDefinitions(userAdmin, stores.users(), rights, allowsShortPasswords);
        if (request.rabbitmq() == null) {
            plan(requireDefinitions(request), rights, users, plan);
        } else if (request.definitions() == null) {
            RabbitExport export = RabbitExport.of(request.rabbitmq(), request.vhost());
            new RabbitImport(export, new AmqpAdmin(link), new StationAdmin(link).inventory(), plan).plan(users);
        } else {
            throw Refusal.invalid("The fields definitions and rabbitmq cannot be combined");
        }
        if (!Boolean.TRUE.equals(request.dryRun())) {
            plan.execute(EXECUTION_MAX);
        }
        return plan.changes();
    }

    private static ClusterDefinitions requireDefinitions(DefinitionsRequest request) {
        ClusterDefinitions definitions = request.definitions();
        if (definitions == null) {
            throw Refusal.invalid("Missing required field: definitions");
        }
        if (request.vhost() != null) {
            throw DefinitionsPlan.invalid(
                    "A virtual host can be specified only for an export of RabbitMQ; set the field 'vhost' of each exchange, queue and binding instead");
        }
        int version = Objects.requireNonNullElse(definitions.formatVersion(), ClusterDefinitions.FORMAT_VERSION);
        if (version < ClusterDefinitions.FORMAT_VERSION || version > ClusterDefinitions.FORMAT_VERSION_MAX) {
            throw DefinitionsPlan.invalid("The definitions have format version " + version
                    + ", but this release supports versions 1 to " + ClusterDefinitions.FORMAT_VERSION_MAX);
        }
        return definitions;
    }

    private void plan(ClusterDefinitions definitions, Rights rights, UserDefinitions users, DefinitionsPlan plan)
            throws InterruptedException {
        StationAdmin stations = new StationAdmin(link);
        Inventory inventory = stations.inventory();
        int replicasMax = ClusterSize.replicasMax(link);
        SchemaDefinitions schemas = new SchemaDefinitions(schemaAdmin, stores.schemas(), rights);
        TopologyDefinitions topology = new TopologyDefinitions(new AmqpAdmin(link), inventory, definitions.stations());
        StreamDefinitions streams = new StreamDefinitions(new StreamConfigs(link), inventory, replicasMax);
        for (StoredKind kind : StoredKind.inDefinitions()) {
            switch (kind) {
                case SCHEMA -> schemas.plan(definitions.schemas(), plan);
                case EXCHANGE -> topology.planExchanges(definitions.exchanges(), plan);
                case QUEUE -> topology.planQueues(definitions.queues(), plan);
                case STATION ->
                    new StationDefinitions(
                                    stations,
                                    stores.tags(),
                                    schemas::willExist,
                                    topology::creates,
                                    replicasMax,
                                    rights.user())
                            .plan(definitions.stations(), plan);
                case STREAM -> streams.plan(kind, definitions.streams(), plan);
                case BUCKET -> streams.plan(kind, definitions.buckets(), plan);
                case OBJECT_STORE -> streams.plan(kind, definitions.objectStores(), plan);
                case BINDING -> topology.planBindings(definitions.bindings(), plan);
                case USER -> users.plan(definitions.users(), plan);
                case CONSUMER ->
                    new GroupDefinitions(stations, inventory)
                            .plan(definitions, name -> topology.creates(name) || createsStation(plan, name), plan);
                default -> throw new IllegalStateException("No step applies " + kind.plural());
            }
        }
    }

    private static boolean createsStation(DefinitionsPlan plan, String name) {
        StoredKind kind = StoredKind.ofName(name);
        return plan.creates(kind.label(), name.substring(kind.namePrefix().length()));
    }
}
