package dev.stationmaster.gateway.management;

import static dev.stationmaster.gateway.management.ConsoleRoutes.json;

import dev.stationmaster.gateway.contract.LetterComparison;
import dev.stationmaster.gateway.contract.MendPreview;
import dev.stationmaster.gateway.deadletter.MendQuery;
import dev.stationmaster.gateway.http.Parameter;
import dev.stationmaster.gateway.http.Route;
import dev.stationmaster.gateway.http.Router;

/// What would mend dead letters, and what edits would make of them.
public final class MendRoutes {
    private static final Parameter.Whole ID = Parameter.whole("id", 0, Long.MAX_VALUE);

    private final MendQuery query;

    public MendRoutes(MendQuery query) {
        this.query = query;
    }

    public void addTo(Router router) {
        router.add(Route.get("/api/console/deadletters/{id}/compare", request -> json(query.compare(ID.of(request))))
                        .says(
                                "Compare a dead letter with the latest successfully processed message of its station, and suggest edits")
                        .with(ID)
                        .answers(LetterComparison.class)
                        .refuses(400, 404))
                .add(Route.post(
                                "/api/console/deadletters/preview",
                                request -> json(query.preview(Bodies.read(request, MendPreview.Request.class))))
                        .says("Preview edits to dead letters without applying them")
                        .takes(MendPreview.Request.class)
                        .answers(MendPreview.class)
                        .refuses(400));
    }
}
