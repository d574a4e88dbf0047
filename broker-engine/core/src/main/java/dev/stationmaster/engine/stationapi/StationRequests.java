package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.station.StationNames;
import dev.stationmaster.engine.station.StationRequest;
import dev.stationmaster.metadata.MetadataException;

/// `$memphis_station_creations` and `$memphis_station_destructions`.
final class StationRequests {
    private final Stations stations;
    private final SchemaRequests schemas;
    private final Access access;

    StationRequests(Stations stations, SchemaRequests schemas, Access access) {
        this.stations = stations;
        this.schemas = schemas;
        this.access = access;
    }

    /// Makes a station as SDKs want it: one that is there already is as good.
    Problem createOrKeep(RequestBody body, ClientIdentity from) {
        Problem problem = create(body, from);
        return problem.error() == StationError.STATION_EXISTS ? Problem.NONE : problem;
    }

    Problem create(RequestBody body, ClientIdentity from) {
        StationRequest request = StationRequest.parse(body, stations::defaults);
        String name = request.name();
        String problem = StationNames.problem("Station", name);
        if (!problem.isEmpty()) {
            return Problem.refused(problem);
        }
        if (stations.find(name) != null) {
            return new Problem(StationError.STATION_EXISTS, "Station " + name + " already exists");
        }
        if (!access.exists(request.username(), from)) {
            return Problem.refused("User " + request.username() + " does not exist");
        }
        if (!access.mayWrite(from, name)) {
            return Problem.notAllowed(from, "create station " + name);
        }
        String dls = request.settings().dlsStation();
        if (!dls.isEmpty() && !(access.mayRead(from, name) && access.mayWrite(from, dls))) {
            return Problem.notAllowed(from, "copy dead letters of station " + name + " to station " + dls);
        }
        Problem made = Problem.refused(request.problem())
                .or(() -> schemaProblem(request.settings().schema()))
                .or(() -> Problem.refused(request.settingsProblem()))
                .or(() -> stations.create(name, request.settings(), Access.actor(from, request.username()), from));
        if (made.isNone() && !request.settings().schema().isEmpty()) {
            schemas.copy(request.settings().schema());
        }
        return made;
    }

    /// Checks the name and settings of a creation request, and creates nothing.
    Problem validate(RequestBody body) {
        StationRequest request = StationRequest.parse(body, stations::defaults);
        return Problem.refused(StationNames.problem("Station", request.name()))
                .or(() -> Problem.refused(request.problem()))
                .or(() -> Problem.refused(request.settingsProblem()));
    }

    private Problem schemaProblem(String schema) {
        try {
            return schema.isEmpty() ? Problem.NONE : schemas.checkAttachable(schema);
        } catch (MetadataException e) {
            return Problem.unavailable("failed to look up schema " + schema + ": " + e.getMessage());
        }
    }

    Problem destroy(RequestBody body, ClientIdentity from) {
        String name = PartitionNames.external(body.string("station_name"));
        StationRef station = stations.find(name);
        if (station == null) {
            return Problem.unknownStation(name);
        }
        return access.mayWrite(from, name)
                ? stations.remove(station.name(), from)
                : Problem.notAllowed(from, "access station " + name);
    }
}
