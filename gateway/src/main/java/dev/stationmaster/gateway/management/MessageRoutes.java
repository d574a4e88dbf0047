package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.MessageEndpoints;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.ExportView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.message.ExportQuery;
import dev.stationmaster.gateway.message.MessageRemoval;
import dev.stationmaster.gateway.message.MessagesQuery;
import java.time.Duration;
import java.util.List;

/// Serves [MessageEndpoints].
public final class MessageRoutes {
    private final MessagesQuery messages;
    private final ExportQuery export;
    private final MessageRemoval removal;

    public MessageRoutes(MessagesQuery messages, ExportQuery export, MessageRemoval removal) {
        this.messages = messages;
        this.export = export;
        this.removal = removal;
    }

    public void addTo(ApiRouter router) {
        router.add(MessageEndpoints.LIST, this::list);
        router.addRaw(MessageEndpoints.GET, this::get);
        router.add(
                MessageEndpoints.PRODUCE,
                request -> messages.produce(request.pathValue("name"), request.body(), request.rights()));
        router.add(MessageEndpoints.EXPORT, this::export);
        router.add(MessageEndpoints.DELETE, this::delete);
    }

    private MessagesQuery reader(ApiRequest<Void> request) {
        return MessageEndpoints.ACKNOWLEDGED.of(request).equals("include")
                ? messages.includingAcknowledged()
                : messages;
    }

    private MessagesView list(ApiRequest<Void> request) throws InterruptedException {
        return reader(request)
                .page(
                        request.pathValue("name"),
                        MessageEndpoints.PARTITION.countOf(request),
                        MessageEndpoints.FROM.of(request),
                        MessageEndpoints.LIMIT.countOf(request),
                        MessageEndpoints.WHERE.of(request),
                        Duration.ofSeconds(MessageEndpoints.WAIT.of(request)),
                        MessageEndpoints.UNAVAILABLE.of(request).equals("skip"));
    }

    private Response get(ApiRequest<Void> request) throws InterruptedException {
        MessagesView.Message message = reader(request)
                .whole(
                        request.pathValue("name"),
                        MessageEndpoints.PARTITION.countOf(request),
                        MessageEndpoints.SEQUENCE.of(request));
        // Streaming avoids two more copies of the payload.
        return Response.stream(200, Response.JSON, out -> Json.mapper().writeValue(out, message));
    }

    private ExportView export(ApiRequest<Void> request) throws InterruptedException {
        ExportView page = export.page(
                request.pathValue("name"),
                MessageEndpoints.EXPORT_PARTITION.countOf(request),
                MessageEndpoints.EXPORT_FROM.of(request),
                MessageEndpoints.UNTIL.of(request),
                MessageEndpoints.EXPORT_WHERE.of(request));
        // Second, so that an unknown station is reported as such.
        messages.requireRecordingGroups(request.pathValue("name"), MessageEndpoints.EXPORT_WHERE.of(request));
        return page;
    }

    @SuppressWarnings("NullAway") // JSON may leave the list out, or name nothing in it.
    private DeleteMessages.Done delete(ApiRequest<DeleteMessages> request) throws InterruptedException {
        List<MessagePlace> places = request.body().messages();
        if (places == null || places.isEmpty() || places.size() > DeleteMessages.AT_ONCE) {
            throw Refusal.invalid("Field 'messages' has " + (places == null ? 0 : places.size())
                    + " entries (expected: 1 to " + DeleteMessages.AT_ONCE + ")");
        }
        for (MessagePlace message : places) {
            if (message == null || message.sequence() < 1) {
                throw Refusal.invalid("Field 'messages' contains the invalid entry " + message
                        + " (expected: partition and sequence of at least 1)");
            }
        }
        return removal.delete(request.pathValue("name"), places);
    }
}
