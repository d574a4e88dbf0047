package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.SchemaEndpoints;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemaActivation;
import dev.stationmaster.gateway.contract.SchemaTrial;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.schema.SchemaAdmin;
import dev.stationmaster.gateway.schema.SchemaQuery;
import dev.stationmaster.gateway.schema.SchemaReadings;
import dev.stationmaster.gateway.schema.SchemaTrials;
import dev.stationmaster.gateway.schema.StationSchemas;

/// `/api/console/schemas`, and which schema a station has.
public final class SchemaRoutes {
    private final SchemaQuery schemas;
    private final SchemaAdmin admin;
    private final SchemaTrials trials;
    private final SchemaReadings readings;
    private final StationSchemas stations;

    public SchemaRoutes(
            SchemaQuery schemas,
            SchemaAdmin admin,
            SchemaTrials trials,
            SchemaReadings readings,
            StationSchemas stations) {
        this.schemas = schemas;
        this.admin = admin;
        this.trials = trials;
        this.readings = readings;
        this.stations = stations;
    }

    public void addTo(ApiRouter router) {
        router.add(SchemaEndpoints.LIST, request -> schemas.all(request.rights()));
        router.add(SchemaEndpoints.SAVE, request -> admin.put(request.body(), request.user()));
        router.add(SchemaEndpoints.GET, request -> schemas.view(request.pathValue("name"), request.rights()));
        router.add(SchemaEndpoints.DELETE, this::remove);
        router.add(SchemaEndpoints.ACTIVATE, this::activate);
        router.add(SchemaEndpoints.VALIDATE_MESSAGES, this::attempt);
        router.add(SchemaEndpoints.GET_HISTORY, request -> readings.history(request.pathValue("name")));
        router.add(SchemaEndpoints.DECODE, this::fields);
        router.add(SchemaEndpoints.ATTACH, this::attach);
    }

    private DoneView remove(ApiRequest<Void> request) {
        admin.remove(request.pathValue("name"));
        return DoneView.OK;
    }

    private SchemaActivation.Done activate(ApiRequest<SchemaActivation> request) {
        Integer version = request.body().version();
        if (version == null) {
            throw Refusal.invalid("Field 'version' is required");
        }
        return admin.activate(request.pathValue("name"), version, request.rights());
    }

    private SchemaTrial attempt(ApiRequest<SchemaTrial.Request> request) throws InterruptedException {
        return trials.run(request.pathValue("name"), request.body());
    }

    private PayloadFields fields(ApiRequest<PayloadFields.Request> request) {
        return readings.read(request.pathValue("name"), request.body());
    }

    private DoneView attach(ApiRequest<StationSchema> request) {
        return stations.setUndoably(request.pathValue("name"), request.body(), request.user());
    }
}
