package dev.stationmaster.gateway.definitions;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.cluster.ClusterSize;
import dev.stationmaster.gateway.contract.ClusterDefinitions;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.user.UserAdmin;
import dev.stationmaster.metadata.MetadataStores;
import java.util.Objects;

/// Makes the cluster match definitions. It validates all of them before the first change, and deletes nothing.
/// Thread-safe.
public final class DefinitionsApplier {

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
        ClusterDefinitions definitions = request.definitions();
        if (definitions == null) {
            throw Refusal.invalid("Missing required field: definitions");
        }
        int version = Objects.requireNonNullElse(definitions.formatVersion(), ClusterDefinitions.FORMAT_VERSION);
        if (version != ClusterDefinitions.FORMAT_VERSION) {
            throw DefinitionsPlan.invalid("The definitions have format version " + version
                    + ", but this release supports version " + ClusterDefinitions.FORMAT_VERSION);
        }
        DefinitionsPlan plan = new DefinitionsPlan();
        SchemaDefinitions schemas = new SchemaDefinitions(schemaAdmin, stores.schemas(), rights);
        schemas.plan(definitions.schemas(), plan);
        new StationDefinitions(
                        new StationAdmin(link),
                        stores.tags(),
                        schemas::willExist,
                        ClusterSize.replicasMax(link),
                        rights.user())
                .plan(definitions.stations(), plan);
        new UserDefinitions(userAdmin, stores.users(), rights.user()).plan(definitions.users(), plan);
        if (!Boolean.TRUE.equals(request.dryRun())) {
            plan.execute();
        }
        return plan.changes();
    }
}
