package dev.stationmaster.gateway.sdk;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.Outgoing;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports a message that the gateway rejected to the brokers, as the SDKs do. The brokers count it and store its dead
/// letter.
///
/// @param partition the one that the message was to be stored in
/// @param keepsDeadLetter whether the station keeps dead letters of rejected messages
public record RejectionReport(Name station, int partition, Outgoing message, boolean keepsDeadLetter) {
    /// The code of the [Refusal] of a payload that does not match the schema.
    private static final String REJECTED = "SM-SCHEMA-MISFIT";

    private static final Logger log = LoggerFactory.getLogger(RejectionReport.class);
    private static final String SUBJECT = "$memphis_schemaverse_dls";
    private static final String PRODUCED_BY = "$memphis_producedBy";

    /// Runs the validation. If it rejects the message, sends the report and rethrows.
    public void sendIfRejected(BrokerLink link, Runnable validation) {
        try {
            validation.run();
        } catch (Refusal refusal) {
            if (refusal.code().equals(REJECTED)) {
                send(link, refusal.text());
            }
            throw refusal;
        }
    }

    /// Failures are logged: the caller has to report the rejection itself.
    public void send(BrokerLink link, String reason) {
        Map<String, String> headers = new LinkedHashMap<>();
        message.headers().forEach(header -> headers.putIfAbsent(header.getKey(), header.getValue()));
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("station_name", station.internal());
        report.put(
                "producer",
                Map.of("name", headers.getOrDefault(PRODUCED_BY, ""), "connection_id", link.connectionId()));
        byte[] body = Json.bytes(report);
        if (keepsDeadLetter) {
            report.put("partition_number", partition);
            report.put("message", Map.of("data", HexFormat.of().formatHex(message.payload()), "headers", headers));
            report.put("validation_error", reason);
            byte[] withMessage = Json.bytes(report);
            if (withMessage.length <= link.maxPayload()) {
                body = withMessage;
            } else {
                log.warn(
                        "[station {}] A message of {} bytes rejected by the schema is too large to be recorded as a dead letter",
                        station.external(),
                        message.payload().length);
            }
        }
        try {
            link.send(new Outgoing(SUBJECT, List.of(), body));
        } catch (BrokerException e) {
            log.warn(
                    "[station {}] Failed to record a message rejected by the schema as a dead letter: {}",
                    station.external(),
                    e.text());
        }
    }
}
