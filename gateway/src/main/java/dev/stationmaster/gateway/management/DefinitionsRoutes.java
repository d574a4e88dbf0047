package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.BackupEndpoints;
import dev.stationmaster.gateway.definitions.DefinitionsApplier;
import dev.stationmaster.gateway.definitions.DefinitionsExport;

/// `/api/console/definitions`.
public record DefinitionsRoutes(DefinitionsExport export, DefinitionsApplier applier) {

    public void addTo(ApiRouter router) {
        router.add(BackupEndpoints.EXPORT_DEFINITIONS, _ -> export.export());
        router.add(BackupEndpoints.APPLY_DEFINITIONS, request -> applier.apply(request.body(), request.rights()));
    }
}
