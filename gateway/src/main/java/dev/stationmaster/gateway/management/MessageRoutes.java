package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Request;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;
import dev.stationmaster.gateway.message.ExportQuery;
import dev.stationmaster.gateway.message.MessageRemoval;
import java.util.List;

/// Messages of a station that are taken along or deleted.
public final class MessageRoutes {
    private static final Parameter.Whole PARTITION =
            Parameter.count("partition").or(0).means("Partition number; 0 selects all partitions");
    private static final Parameter.Text FROM = Parameter.text("from")
            .or("oldest")
            .means(
                    "Start position: `oldest`, `seq:N`, `time:T` (epoch milliseconds, an ISO 8601 time, or an age such as `15m`; UTC by default), or `next` from the previous page");
    private static final Parameter.Text UNTIL = Parameter.text("until")
            .or("newest")
            .means("End position, inclusive: `newest`, `seq:N`, `time:T`, or `until` from the previous page");
    private static final Parameter.Text WHERE =
            Parameter.text("where").or("").means("Filter expression, with the same syntax as for listing messages");

    private final ExportQuery export;
    private final MessageRemoval removal;

    public MessageRoutes(ExportQuery export, MessageRemoval removal) {
        this.export = export;
        this.removal = removal;
    }

    public void addTo(Router router) {
        router.add(Route.get("/api/console/stations/{name}/export", this::export)
                        .says("Export a page of messages with full payloads, oldest first, without consuming them")
                        .with(PARTITION, FROM, UNTIL, WHERE)
                        .answers(ExportView.class)
                        .refuses(400, 404))
                .add(Route.post("/api/console/stations/{name}/messages/delete", this::delete)
                        .says("Delete individual messages from a station")
                        .takes(DeleteMessages.class)
                        .answers(DeleteMessages.Done.class)
                        .refuses(400, 404, 406));
    }

    private Response export(Request request) throws InterruptedException {
        return json(export.page(
                request.pathValue("name"),
                PARTITION.countOf(request),
                FROM.of(request),
                UNTIL.of(request),
                WHERE.of(request)));
    }

    @SuppressWarnings("NullAway") // JSON may leave the list out, or name nothing in it.
    private Response delete(Request request) throws InterruptedException {
        List<MessagePlace> messages = Bodies.read(request, DeleteMessages.class).messages();
        if (messages == null || messages.isEmpty() || messages.size() > DeleteMessages.AT_ONCE) {
            throw Refusal.invalid("Field 'messages' has " + (messages == null ? 0 : messages.size())
                    + " entries (expected: 1 to " + DeleteMessages.AT_ONCE + ")");
        }
        for (MessagePlace message : messages) {
            if (message == null || message.sequence() < 1) {
                throw Refusal.invalid("Field 'messages' contains the invalid entry " + message
                        + " (expected: partition and sequence of at least 1)");
            }
        }
        return json(removal.delete(request.pathValue("name"), messages));
    }
}
