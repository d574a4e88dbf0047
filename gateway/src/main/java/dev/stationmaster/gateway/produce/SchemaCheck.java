package dev.stationmaster.gateway.produce;

import dev.stationmaster.engine.schema.Violation;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.schema.SchemaShelf;
import dev.stationmaster.gateway.sdk.OpenProducer;
import dev.stationmaster.gateway.sdk.RejectionReport;
import java.util.Optional;

/// Holds messages against the schema of their station before they are sent, as SDKs do.
final class SchemaCheck {

    private final SchemaShelf schemas;

    SchemaCheck(SchemaShelf schemas) {
        this.schemas = schemas;
    }

    /// @throws MisfitException when it does not fit; it is a dead letter then, where the station keeps those
    /// @throws dev.stationmaster.gateway.Refusal when nobody can tell
    void check(BrokerLink link, OpenProducer producer, int partition, Outgoing message) {
        OpenProducer.Schema schema = producer.schema();
        if (schema.name().isEmpty()) {
            return;
        }
        Optional<Violation> violation =
                schemas.get(schema.name(), schema.version()).judge(message.payload());
        if (violation.isPresent()) {
            MisfitException misfit = new MisfitException(violation.get());
            new RejectionReport(producer.station(), partition, message, producer.keepsMisfits())
                    .send(link, misfit.text());
            throw misfit;
        }
    }
}
