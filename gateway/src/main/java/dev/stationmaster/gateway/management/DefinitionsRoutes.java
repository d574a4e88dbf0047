package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.BackupEndpoints;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import dev.stationmaster.gateway.contract.RabbitMqFormat;
import dev.stationmaster.gateway.definitions.DefinitionsApplier;
import dev.stationmaster.gateway.definitions.DefinitionsExport;

/// `/api/console/definitions`.
public record DefinitionsRoutes(DefinitionsExport export, DefinitionsApplier applier) {

    public void addTo(ApiRouter router) {
        router.add(BackupEndpoints.EXPORT_DEFINITIONS, _ -> export.export());
        router.add(BackupEndpoints.APPLY_DEFINITIONS, this::apply);
    }

    private DefinitionsRequest.Changes apply(ApiRequest<DefinitionsRequest> request) throws InterruptedException {
        DefinitionsRequest body = request.body();
        // Unknown fields are ignored, so its policies would be dropped without a word.
        if (body.definitions() != null && RabbitMqFormat.matches(request.json().path("definitions"))) {
            throw Refusal.invalid(
                    "The field definitions has RabbitMQ's format; send such an export in the field rabbitmq");
        }
        return applier.apply(body, request.rights());
    }
}
