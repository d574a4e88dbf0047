package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.api.CompatStationEndpoints;
import dev.stationmaster.gateway.compat.AnswerForms;
import dev.stationmaster.gateway.compat.RequestForms;
import dev.stationmaster.gateway.contract.DeleteMessages;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.message.MessageRemoval;
import dev.stationmaster.gateway.message.MessagesQuery;
import dev.stationmaster.gateway.message.SendOptions;
import java.util.List;
import java.util.Objects;

/// Serves the endpoints of [CompatStationEndpoints] that produce and delete messages.
public final class CompatMessageRoutes {
    private static final int AMOUNT_MAX = 1_000;

    private final MessagesQuery messages;
    private final MessageRemoval removal;

    public CompatMessageRoutes(MessagesQuery messages, MessageRemoval removal) {
        this.messages = messages;
        this.removal = removal;
    }

    public void addTo(ApiRouter router) {
        router.add(CompatStationEndpoints.PRODUCE, this::produce);
        router.add(CompatStationEndpoints.DELETE_MESSAGES, this::delete);
    }

    private AnswerForms.Done produce(ApiRequest<RequestForms.ProduceMessage> request) {
        RequestForms.ProduceMessage body = request.compatBody("station_name", "message_payload");
        int amount = Objects.requireNonNullElse(body.amount(), 1);
        if (amount < 1 || amount > AMOUNT_MAX) {
            throw rejected("amount must be between 1 and " + AMOUNT_MAX + ", but is " + amount);
        }
        int partition = Math.max(0, Objects.requireNonNullElse(body.partitionNumber(), 0));
        ProduceRequest message = new ProduceRequest(null, body.messagePayload(), body.messageHeaders(), partition);
        SendOptions options = new SendOptions("UI", !Objects.requireNonNullElse(body.bypassSchema(), true));
        try {
            for (int i = 0; i < amount; i++) {
                messages.produce(body.stationName(), message, request.rights(), options);
            }
        } catch (Refusal e) {
            throw e.kind() == Refusal.Kind.INVALID ? rejected(e.text()) : e;
        }
        return new AnswerForms.Done();
    }

    private AnswerForms.Done delete(ApiRequest<RequestForms.RemoveMessages> request) throws InterruptedException {
        RequestForms.RemoveMessages body = request.compatBody("station_name", "messages");
        if (body.messages().size() > DeleteMessages.AT_ONCE) {
            throw rejected(body.messages().size() + " messages exceed the limit of " + DeleteMessages.AT_ONCE
                    + " for one request");
        }
        List<MessagePlace> places = body.messages().stream()
                .filter(id -> id.messageSeq() > 0)
                .map(id -> new MessagePlace(
                        Math.max(1, Objects.requireNonNullElse(id.partitionNumber(), 1)), id.messageSeq()))
                .toList();
        DeleteMessages.Done done = removal.delete(body.stationName(), places);
        request.audit("deleted", List.of(done.deleted()));
        List<MessagePlace> remaining = done.left();
        if (!remaining.isEmpty()) {
            // Reported as a timeout, so that the audit log records the partial deletion.
            throw new Refusal(
                    Refusal.Kind.TIMEOUT,
                    "SM-BROKERS-TIMEOUT",
                    "Failed to delete " + remaining.size() + " of " + places.size() + " messages: partition "
                            + remaining.getFirst().partition() + " has no reachable leader; try again shortly");
        }
        return new AnswerForms.Done();
    }

    private static Refusal rejected(String message) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-REQUEST-INVALID", message);
    }
}
