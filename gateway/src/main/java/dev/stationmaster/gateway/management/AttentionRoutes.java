package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.attention.AttentionList;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.DoneView;

/// Serves [AttentionEndpoints].
public final class AttentionRoutes {
    private final AttentionList list;

    public AttentionRoutes(AttentionList list) {
        this.list = list;
    }

    public void addTo(ApiRouter router) {
        router.add(
                AttentionEndpoints.LIST,
                request -> list.view(AttentionEndpoints.LIMIT.countOf(request), request.rights()));
        router.add(AttentionEndpoints.DISMISS, request -> {
            list.dismiss(request.body(), request.rights());
            return DoneView.OK;
        });
        router.add(AttentionEndpoints.EXPECT, request -> {
            list.expect(auditedMark(request), request.rights());
            return DoneView.OK;
        });
        router.add(AttentionEndpoints.REMOVE_MARK, request -> {
            list.removeMark(auditedMark(request), request.rights());
            return DoneView.OK;
        });
    }

    private static AttentionView.Expected auditedMark(ApiRequest<AttentionView.Expected> request) {
        AttentionView.Expected mark = request.body();
        if (AttentionView.Expected.ANY_KIND.equals(mark.kind())) {
            request.auditAs("kind", "all problems");
        }
        return mark;
    }
}
