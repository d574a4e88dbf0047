package dev.stationmaster.desktop.shell;

import dev.stationmaster.desktop.control.PayloadSchemas;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemasView;
import java.util.List;

/// The schemas of a cluster, for the inspectors of messages and of dead letters.
public record LinkedSchemas(Session session, String station) implements PayloadSchemas {
    @Override
    public List<SchemasView.Row> all() {
        return session.link().schemas().schemas();
    }

    @Override
    public PayloadFields read(PayloadFields.Request request) {
        return session.link().fields(station, request);
    }
}
