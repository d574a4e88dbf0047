package dev.stationmaster.engine.stationapi;

import dev.stationmaster.engine.auth.Access;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.PartitionNames;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.station.StationNames;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.Producer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// `$memphis_producer_creations`, always answered with an object, and `$memphis_producer_destructions`.
final class ProducerRequests {
    private final Stations stations;
    private final SchemaShelf schemas;
    private final ClientRoster roster;
    private final Access access;
    private final int node;

    ProducerRequests(Stations stations, SchemaShelf schemas, ClientRoster roster, Access access, int node) {
        this.stations = stations;
        this.schemas = schemas;
        this.roster = roster;
        this.access = access;
        this.node = node;
    }

    Reply create(RequestBody body, ClientIdentity from) {
        ClientForm form = ClientForm.parse(body, "producer_type", from);
        Problem problem = Problem.refused(problem(form, from));
        if (!problem.isNone()) {
            return failure(problem);
        }
        StationRef station = stations.find(form.station());
        if (station == null) {
            problem = createStation(form, from);
            station = stations.find(form.station());
        } else if (form.version() < 2) {
            problem = Problem.refused("to produce to this station please upgrade your SDK version");
        } else if (!access.mayPublish(from, form.station())) {
            problem = Problem.notAllowed(from, "access station " + form.station());
        }
        if (!problem.isNone() || station == null) {
            return failure(problem.or(() -> Problem.unknownStation(form.station())));
        }
        return created(form, station, from);
    }

    private String problem(ClientForm form, ClientIdentity from) {
        String problem = StationNames.problem("Producer", form.name());
        if (problem.isEmpty()) {
            problem = StationNames.problem("Station", form.station());
        }
        if (problem.isEmpty() && !form.hasKnownType()) {
            problem = "producer type has to be one of the following application/connector";
        }
        return problem.isEmpty() && !access.exists(form.user(), from)
                ? "User " + form.user() + " does not exist"
                : problem;
    }

    private Problem createStation(ClientForm form, ClientIdentity from) {
        if (form.version() < 2) {
            return Problem.refused(
                    "this station does not exist, a default station can not be created automatically, please upgrade"
                            + " your SDK version");
        }
        return access.mayWrite(from, form.station())
                ? stations.createAutomatically(form.station(), Access.actor(from, form.user()), from)
                : Problem.notAllowed(from, "create station " + form.station());
    }

    private Reply created(ClientForm form, StationRef station, ClientIdentity from) {
        ObjectNode schema;
        try {
            schema = schemas.update(station.settings().schema());
        } catch (MetadataException e) {
            return failure(Problem.unavailable(
                    "failed to load the station's schema " + station.settings().schema() + ": " + e.getMessage()));
        }
        roster.add(Producer.of(form.row(station, node)));
        roster.tie(form.connectionId(), from);
        return answer(schema, station, Problem.NONE);
    }

    private static Reply failure(Problem problem) {
        return answer(SchemaShelf.none(), null, problem);
    }

    private static Reply answer(ObjectNode schema, @Nullable StationRef station, Problem problem) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        answer.set("schema_update", schema);
        ArrayNode partitions = answer.putObject("partitions_update").putArray("partitions_list");
        if (station != null) {
            ClientForm.partitions(station).forEach(partitions::add);
        }
        answer.put("schemaverse_to_dls", station != null && station.settings().dlsSchemaverse());
        answer.put("send_notification", false);
        answer.put("station_version", 2);
        answer.putObject("station_partitions_first_functions");
        return new Reply(answer.put("error", problem.text()).toString(), problem);
    }

    /// Also answers success when there was no such producer, as SDKs expect.
    Problem destroy(RequestBody body, ClientIdentity from) {
        ClientForm form = ClientForm.parse(body, "producer_type", from);
        if (!access.mayPublish(from, form.station())) {
            return Problem.notAllowed(from, "access station " + form.station());
        }
        roster.removeProducer(
                PartitionNames.external(form.station()), form.name().toLowerCase(Locale.ROOT), form.connectionId());
        return Problem.NONE;
    }
}
