package dev.stationmaster.gateway.api;

import static dev.stationmaster.gateway.endpoint.RequestField.path;

import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.endpoint.ApiEndpoint;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.gateway.endpoint.Parameter;
import dev.stationmaster.gateway.endpoint.Permission;
import dev.stationmaster.gateway.endpoint.Permission.Publish;
import dev.stationmaster.gateway.endpoint.Permission.Read;
import dev.stationmaster.gateway.endpoint.Permission.Write;

/// The messages of a station.
public final class MessageEndpoints {
    public static final Parameter.Whole PARTITION =
            Parameter.count("partition").or(0).means("Partition number; when listing, 0 selects all partitions");
    public static final Parameter.Text FROM = Parameter.text("from")
            .or("newest")
            .means(
                    "Start position: `newest`, `oldest`, `seq:N`, `time:T` (epoch milliseconds, an ISO 8601 time, or an age such as `15m`; UTC by default), or `next` from the previous page");
    public static final Parameter.Whole LIMIT = Parameter.count("limit").or(100).means("Maximum number of messages");
    public static final Parameter.Text WHERE = Parameter.text("where")
            .or("")
            .means(
                    "Filter expression, such as `amount > 100 and headers.region = \"eu\"`. Each page scans for at most 0.1 s and may be empty. Times without an offset are UTC");
    public static final Parameter.Whole WAIT = Parameter.seconds("wait", 0, 5)
            .or(0)
            .means(
                    "Long polling: seconds to wait for a new message when reading forward. The response then always includes `next`");
    public static final Parameter.Text UNAVAILABLE = Parameter.oneOf("unavailable", "fail", "skip")
            .or("fail")
            .means(
                    "What to do if a partition cannot be read. With `skip`, it is listed in `missing` and left out of `next`. `skip` cannot be combined with `wait`");
    public static final Parameter.Text ACKNOWLEDGED = Parameter.oneOf("acknowledged", "omit", "include")
            .or("omit")
            .means(
                    "For a station that removes acknowledged messages. With `include`, its newest messages stay readable from this request on, as long as it is repeated within 30 s");
    public static final Parameter.Text PEEK_FROM = Parameter.text("from")
            .or("oldest")
            .means(
                    "Start position: `oldest`, or `next` from the previous page. A page may be empty although more follow");
    public static final Parameter.Whole SEQUENCE = Parameter.whole("sequence", 0, Long.MAX_VALUE);
    public static final Parameter.Whole EXPORT_PARTITION =
            Parameter.count("partition").or(0).means("Partition number; 0 selects all partitions");
    public static final Parameter.Text EXPORT_FROM = Parameter.text("from")
            .or("oldest")
            .means(
                    "Start position: `oldest`, `seq:N`, `time:T` (epoch milliseconds, an ISO 8601 time, or an age such as `15m`; UTC by default), or `next` from the previous page");
    public static final Parameter.Text UNTIL = Parameter.text("until")
            .or("newest")
            .means("End position, inclusive: `newest`, `seq:N`, `time:T`, or `until` from the previous page");
    public static final Parameter.Text EXPORT_WHERE =
            Parameter.text("where").or("").means("Filter expression, with the same syntax as for listing messages");

    public static final ApiEndpoint<Void, MessagesView> LIST = ApiEndpoint.get(
                    "/api/console/stations/{name}/messages", new Read(path("name")))
            .summary("List stored messages without consuming them")
            .parameters(PARTITION, FROM, LIMIT, WHERE, WAIT, UNAVAILABLE, ACKNOWLEDGED)
            .returns(MessagesView.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, MessagesView> PEEK = ApiEndpoint.get(
                    "/api/console/groups/{station}/{group}/messages", new Read(path("station")))
            .summary(
                    "List the messages that a consumer group has not acknowledged, oldest first, without consuming them")
            .parameters(PARTITION, PEEK_FROM, LIMIT)
            .returns(MessagesView.class)
            .errors(400, 404);

    public static final ApiEndpoint<Void, MessagesView.Message> GET = ApiEndpoint.get(
                    "/api/console/stations/{name}/messages/{partition}/{sequence}", new Read(path("name")))
            .summary("Get a stored message with its full payload")
            .parameters(PARTITION, SEQUENCE, ACKNOWLEDGED)
            .returns(MessagesView.Message.class)
            .errors(400, 404);

    public static final ApiEndpoint<ProduceRequest, ProduceRequest.Produced> PRODUCE = ApiEndpoint.post(
                    "/api/console/stations/{name}/messages",
                    new Publish(path("name")),
                    AuditEvent.ofStation("message-produce", "Produced a message to station {name}", "name")
                            .unless("repeated"))
            .summary("Produce a message to a station or a NATS stream")
            .acceptsPayload(ProduceRequest.class)
            .returns(ProduceRequest.Produced.class)
            .errors(400, 404, 406, 413);

    public static final ApiEndpoint<Void, ExportView> EXPORT = ApiEndpoint.get(
                    "/api/console/stations/{name}/export", new Read(path("name")))
            .summary("Export a page of messages with full payloads, oldest first, without consuming them")
            .parameters(EXPORT_PARTITION, EXPORT_FROM, UNTIL, EXPORT_WHERE)
            .returns(ExportView.class)
            .errors(400, 404);

    public static final ApiEndpoint<DeleteMessages, DeleteMessages.Done> DELETE = ApiEndpoint.post(
                    "/api/console/stations/{name}/messages/delete",
                    new Write(path("name")),
                    AuditEvent.ofStation(
                            "message-delete", "Deleted {response.deleted:message} from station {name}", "name"))
            .summary("Delete individual messages from a station")
            .accepts(DeleteMessages.class)
            .returns(DeleteMessages.Done.class)
            .errors(400, 404, 406);

    /// A POST, because the cursor names every station that is left to search.
    public static final ApiEndpoint<FollowView.Query, FollowView> FOLLOW = ApiEndpoint.post(
                    "/api/console/follow", Permission.Global.AUTHENTICATED, AuditEvent.NONE)
            .summary(
                    "Search the payloads, headers and dead letters of all readable stations for an ID; changes nothing")
            .accepts(FollowView.Query.class)
            .returns(FollowView.class)
            .errors(400);

    private MessageEndpoints() {}
}
