package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.Permission.Global.AUTHENTICATED;
import static dev.stationmaster.gateway.endpoint.RequestField.body;
import static dev.stationmaster.gateway.endpoint.RequestField.bodyArray;
import static dev.stationmaster.gateway.endpoint.RequestField.query;

import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.LetterForm;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.compat.StationForm;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission.ChangeDeadLetters;
import dev.stationmaster.gateway.endpoint.Permission.ConfigureStations;
import dev.stationmaster.gateway.endpoint.Permission.Publish;
import dev.stationmaster.gateway.endpoint.Permission.Read;
import dev.stationmaster.gateway.endpoint.Permission.ReadDeadLetters;
import dev.stationmaster.gateway.endpoint.Permission.ReadMessage;
import dev.stationmaster.gateway.endpoint.Permission.Write;

/// Stations in the Memphis.dev API.
public final class CompatStationEndpoints {
    public static final Parameter.Text STATION = Parameter.text("station_name");
    public static final Parameter.Text IS_DLS =
            Parameter.text("is_dls").means("`true` to get a dead letter instead of a stored message");
    public static final Parameter.Text PARTITION =
            Parameter.text("partition_number").or("-1").means("Partition number; defaults to the first partition");
    public static final Parameter.Text SEQUENCE =
            Parameter.text("message_seq").or("-1").means("Sequence of the message");
    public static final Parameter.Text DEAD_LETTER =
            Parameter.text("message_id").means("ID of the dead letter");

    public static final ApiEndpoint<Void, StationForm.Details> GET = ApiEndpoint.get(
                    "/api/stations/getStation", new Read(query("station_name")))
            .summary("Get a station and its settings")
            .parameters(STATION)
            .returns(StationForm.Details.class)
            .errors(406);

    public static final ApiEndpoint<Void, StationForm.All> LIST_WITH_COUNTS = ApiEndpoint.get(
                    "/api/stations/getStations", AUTHENTICATED)
            .summary("List stations with their message and dead-letter counts")
            .returns(StationForm.All.class);

    public static final ApiEndpoint<Void, StationForm.Light[]> LIST = ApiEndpoint.get(
                    "/api/stations/getAllStations", AUTHENTICATED)
            .summary("List stations")
            .returns(StationForm.Light[].class);

    public static final ApiEndpoint<RequestForms.CreateStation, StationForm.Created> CREATE = ApiEndpoint.post(
                    "/api/stations/createStation",
                    new ConfigureStations(body("name"), body("dls_station")),
                    AuditEvent.ofStation("station-create", "Created station {name}", "name"))
            .summary("Create a station")
            .accepts(RequestForms.CreateStation.class)
            .returns(StationForm.Created.class)
            .errors(400, 406, 501);

    public static final ApiEndpoint<RequestForms.RemoveStations, AnswerForms.Done> DELETE = ApiEndpoint.delete(
                    "/api/stations/removeStation",
                    new Write(bodyArray("station_names")),
                    AuditEvent.of("station-remove", "Deleted station {station_names}", "station_names"))
            .summary("Delete stations and all their messages")
            .accepts(RequestForms.RemoveStations.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.Purge, AnswerForms.Done> PURGE = ApiEndpoint.delete(
                    "/api/stations/purgeStation",
                    new Write(body("station_name")),
                    AuditEvent.ofStation(
                            "station-purge",
                            "Purged station {station_name}{=purge_station,purge_dls,partitions_list}",
                            "station_name"))
            .summary("Purge the messages or dead letters of a station")
            .accepts(RequestForms.Purge.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.UpdateDls, AnswerForms.DlsSwitches> UPDATE_DLS = ApiEndpoint.put(
                    "/api/stations/updateDlsConfig",
                    new Write(body("station_name")),
                    AuditEvent.ofStation(
                            "station-edit",
                            "Updated the dead-letter settings of station {station_name}: max deliveries {poison},"
                                    + " schema violations {schemaverse}",
                            "station_name"))
            .summary("Set which kinds of dead letters a station stores")
            .accepts(RequestForms.UpdateDls.class)
            .returns(AnswerForms.DlsSwitches.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.DlsStation, StationForm.Created> ATTACH_DLS = ApiEndpoint.post(
                    "/api/stations/attachDlsStation",
                    new ConfigureStations(bodyArray("station_names"), body("name")),
                    AuditEvent.ofStation(
                            "station-edit",
                            "Attached dead-letter station {name} to station {station_names}",
                            "station_names"))
            .summary("Attach a dead-letter station, which receives copies of dead letters and is created if missing")
            .accepts(RequestForms.DlsStation.class)
            .returns(StationForm.Created.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.DlsStation, AnswerForms.Done> DETACH_DLS = ApiEndpoint.delete(
                    "/api/stations/detachDlsStation",
                    new Write(bodyArray("station_names")),
                    AuditEvent.ofStation(
                            "station-edit",
                            "Detached dead-letter station {name} from station {station_names}",
                            "station_names"))
            .summary("Detach the dead-letter station")
            .accepts(RequestForms.DlsStation.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<Void, LetterForm> GET_MESSAGE = ApiEndpoint.get(
                    "/api/stations/getMessageDetails",
                    new ReadMessage(query("is_dls"), query("message_id"), query("station_name")))
            .summary("Get a stored message with its full payload")
            .parameters(STATION, IS_DLS, PARTITION, SEQUENCE, DEAD_LETTER)
            .returns(LetterForm.class)
            .errors(406);

    public static final ApiEndpoint<Void, LetterForm> GET_DEAD_LETTER = ApiEndpoint.get(
                    "/api/stations/getPoisonMessageJourney", new ReadDeadLetters(query("message_id")))
            .summary("Get a dead letter and the consumer groups that failed to process it")
            .parameters(DEAD_LETTER)
            .returns(LetterForm.class)
            .errors(406);

    public static final ApiEndpoint<RequestForms.Resend, AnswerForms.Done> RESEND = ApiEndpoint.post(
                    "/api/stations/resendPoisonMessages",
                    new ChangeDeadLetters(bodyArray("poison_message_ids"), body("station_name")),
                    AuditEvent.ofStation(
                            "dead-letter-resend",
                            "Resent dead letters of station {station_name}{poison_message_ids? with ID %s}",
                            "station_name"))
            .summary("Resend dead letters to the consumer groups that failed to process them")
            .accepts(RequestForms.Resend.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.Drop, AnswerForms.Done> DROP = ApiEndpoint.post(
                    "/api/stations/dropDlsMessages",
                    new Write(body("station_name")),
                    AuditEvent.ofStation(
                            "dead-letter-drop",
                            "Dropped {response.dropped:dead letter} of station {station_name}",
                            "station_name"))
            .summary("Drop dead letters")
            .accepts(RequestForms.Drop.class)
            .returns(AnswerForms.Done.class)
            .errors(400);

    public static final ApiEndpoint<RequestForms.RemoveMessages, AnswerForms.Done> DELETE_MESSAGES = ApiEndpoint.delete(
                    "/api/stations/removeMessages",
                    new Write(body("station_name")),
                    AuditEvent.ofStation(
                            "message-delete",
                            "Deleted {response.deleted:message} from station {station_name}",
                            "station_name"))
            .summary("Delete individual messages from a station; missing ones are ignored")
            .accepts(RequestForms.RemoveMessages.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    public static final ApiEndpoint<RequestForms.ProduceMessage, AnswerForms.Done> PRODUCE = ApiEndpoint.post(
                    "/api/stations/produce",
                    new Publish(body("station_name")),
                    AuditEvent.ofStation(
                            "message-produce",
                            "Produced messages to station {station_name}{=amount,partition_number}",
                            "station_name"))
            .summary("Produce up to 1,000 copies of a message to a station")
            .acceptsPayload(RequestForms.ProduceMessage.class)
            .returns(AnswerForms.Done.class)
            .errors(400, 406);

    private CompatStationEndpoints() {}
}
