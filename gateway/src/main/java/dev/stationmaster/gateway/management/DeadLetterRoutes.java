package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.DeadLetterEndpoints;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.LetterSelection;
import dev.stationmaster.gateway.deadletter.DeadLetterAdmin;
import dev.stationmaster.gateway.deadletter.MendQuery;
import dev.stationmaster.gateway.message.MessagesQuery;

/// Serves [DeadLetterEndpoints].
public final class DeadLetterRoutes {
    private final DeadLetterAdmin deadLetters;
    private final MessagesQuery messages;
    private final MendQuery fixes;

    public DeadLetterRoutes(DeadLetterAdmin deadLetters, MessagesQuery messages, MendQuery fixes) {
        this.deadLetters = deadLetters;
        this.messages = messages;
        this.fixes = fixes;
    }

    public void addTo(ApiRouter router) {
        router.add(DeadLetterEndpoints.LIST, this::list);
        router.add(
                DeadLetterEndpoints.GET,
                request -> deadLetters.whole(DeadLetterEndpoints.ID.of(request), messages::fields));
        router.add(
                DeadLetterEndpoints.RESEND, request -> deadLetters.resend(auditedSelection(request), request.user()));
        router.add(DeadLetterEndpoints.GET_RESEND, request -> deadLetters.resent(DeadLetterEndpoints.JOB.of(request)));
        router.add(DeadLetterEndpoints.SET_RETENTION, this::setRetention);
        router.add(DeadLetterEndpoints.DROP, request -> deadLetters.drop(auditedSelection(request), request.user()));
        router.add(DeadLetterEndpoints.COMPARE, request -> fixes.compare(DeadLetterEndpoints.ID.of(request)));
        router.add(DeadLetterEndpoints.PREVIEW, request -> fixes.preview(request.body()));
    }

    private DeadLettersView list(ApiRequest<Void> request) {
        // The empty cause is that of dead letters which reached max deliveries.
        boolean hasCause = request.http().hasQuery(DeadLetterEndpoints.CAUSE.name());
        LetterSelection which = new LetterSelection(
                null,
                DeadLetterEndpoints.STATION.of(request),
                DeadLetterEndpoints.GROUP.of(request),
                hasCause ? DeadLetterEndpoints.CAUSE.of(request) : null,
                DeadLetterEndpoints.TEXT.of(request));
        return deadLetters.list(
                which,
                DeadLetterEndpoints.AFTER.of(request),
                DeadLetterEndpoints.LIMIT.countOf(request),
                DeadLetterEndpoints.CAUSE_IDS.countOf(request),
                DeadLetterEndpoints.TIMELINE.of(request).equals("true"));
    }

    /// IDs do not say which stations they belong to, and their rows may be gone after the change.
    private LetterSelection auditedSelection(ApiRequest<LetterSelection> request) {
        LetterSelection which = request.body();
        request.audit("stations", deadLetters.stations(which));
        return which;
    }

    private DoneView setRetention(ApiRequest<DeadLettersView.Keeping> request) {
        deadLetters.keep(request.body());
        return DoneView.OK;
    }
}
