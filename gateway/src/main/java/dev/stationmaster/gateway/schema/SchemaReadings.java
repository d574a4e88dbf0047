package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaText;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemaHistoryView;
import dev.stationmaster.gateway.message.FieldReader;
import dev.stationmaster.gateway.message.MessageBrowser;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.metadata.SchemaStore;
import java.util.concurrent.TimeUnit;

/// By which versions the messages of a station were written, and what another makes of one. Changes nothing.
public final class SchemaReadings {
    private final SchemaStore store;
    private final SchemaShelf shelf;
    private final StationAdmin stations;
    private final MessageBrowser browser;

    public SchemaReadings(SchemaStore store, SchemaShelf shelf, StationAdmin stations, MessageBrowser browser) {
        this.store = store;
        this.shelf = shelf;
        this.stations = stations;
        this.browser = browser;
    }

    /// @throws Refusal `UNKNOWN`
    public SchemaHistoryView history(String name) {
        StationsReply.Station station = stations.get(name);
        return new SchemaHistoryView(station.terms().stream()
                .map(term -> new SchemaHistoryView.Term(
                        term.schema(),
                        term.version(),
                        Math.max(
                                station.createdInstant().toEpochMilli(),
                                TimeUnit.NANOSECONDS.toMillis(term.fromNanos())),
                        term.untilNanos() == SchemaTerm.OPEN ? null : TimeUnit.NANOSECONDS.toMillis(term.untilNanos()),
                        browser.firstOf(station, term)))
                .toList());
    }

    /// @throws Refusal `UNKNOWN`, `INVALID`, or `REFUSED` when the text is no schema
    public PayloadFields read(String station, PayloadFields.Request request) {
        stations.get(station);
        byte[] payload = SchemaTrials.bytes(request.payload() == null ? "" : request.payload());
        String schema = request.schema();
        Integer version = request.version();
        if (schema != null && version != null) {
            return FieldReader.read(shelf.get(schema, version), schema, version, payload);
        }
        String kind = request.kind();
        String text = request.text();
        if (kind == null || text == null) {
            throw Refusal.invalid(
                    "Specify how to decode the payload: either 'schema' and 'version', or 'kind' and 'text'");
        }
        try {
            SchemaText draft = new Registry(store)
                    .catalog()
                    .draft("", SchemaAdmin.kind(kind), text, request.message() == null ? "" : request.message())
                    .text();
            return FieldReader.read(Schemas.read(draft), "", 0, payload);
        } catch (SchemaFault fault) {
            throw Faults.refusal(fault);
        }
    }
}
