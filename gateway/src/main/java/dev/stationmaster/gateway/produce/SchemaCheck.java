package dev.stationmaster.gateway.produce;

import dev.stationmaster.engine.schema.Violation;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Outgoing;
import dev.stationmaster.gateway.schema.SchemaShelf;
import dev.stationmaster.gateway.sdk.OpenProducer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds messages against the schema of their station before they are sent, as SDKs do.
final class SchemaCheck {
    private static final Logger log = LoggerFactory.getLogger(SchemaCheck.class);

    private final SchemaShelf schemas;

    SchemaCheck(SchemaShelf schemas) {
        this.schemas = schemas;
    }

    /// @throws MisfitException when it does not fit; it is a dead letter then, where the station keeps those
    /// @throws dev.stationmaster.gateway.Refusal when nobody can tell
    void check(BrokerLink link, OpenProducer producer, Outgoing message) {
        OpenProducer.Schema schema = producer.schema();
        if (schema.name().isEmpty()) {
            return;
        }
        Optional<Violation> violation =
                schemas.get(schema.name(), schema.version()).judge(message.payload());
        if (violation.isPresent()) {
            MisfitException misfit = new MisfitException(violation.get());
            if (producer.keepsMisfits()) {
                keep(link, producer, message, misfit);
            }
            throw misfit;
        }
    }

    private static void keep(BrokerLink link, OpenProducer producer, Outgoing message, MisfitException misfit) {
        Map<String, String> headers = new LinkedHashMap<>();
        message.headers().forEach(header -> headers.putIfAbsent(header.getKey(), header.getValue()));
        Map<String, Object> letter = new LinkedHashMap<>();
        letter.put("station_name", producer.station().internal());
        letter.put("producer", Map.of("name", Produce.PRODUCER, "connection_id", link.connectionId()));
        letter.put("message", Map.of("data", HexFormat.of().formatHex(message.payload()), "headers", headers));
        letter.put("validation_error", misfit.text());
        byte[] body = Json.bytes(letter);
        if (body.length > link.maxPayload()) {
            log.warn(
                    "[station {}] A message of {} bytes rejected by the schema is too large to be recorded as a dead letter",
                    producer.station().external(),
                    message.payload().length);
            return;
        }
        try {
            link.send(new Outgoing("$memphis_schemaverse_dls", List.of(), body));
        } catch (BrokerException e) {
            log.warn(
                    "[station {}] Failed to record a message rejected by the schema as a dead letter: {}",
                    producer.station().external(),
                    e.text());
        }
    }
}
