package dev.stationmaster.gateway.schema;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.schema.SchemaFault;
import dev.stationmaster.engine.schema.SchemaKind;
import dev.stationmaster.engine.schema.Schemas;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.contract.DoneView;
import dev.stationmaster.gateway.contract.StationSchema;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.undo.TakesBack;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.Schema;
import dev.stationmaster.metadata.SchemaStore;
import dev.stationmaster.metadata.SchemaVersion;
import dev.stationmaster.metadata.Undo;
import dev.stationmaster.metadata.UndoStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Which station has which schema, as the brokers know it. Thread-safe.
public final class StationSchemas implements TakesBack {

    private static final Logger log = LoggerFactory.getLogger(StationSchemas.class);
    private static final String UNDO_KIND = "schema-attach";

    private final StationAdmin stations;
    private final SchemaStore store;
    private final UndoStore undos;

    public StationSchemas(StationAdmin stations, SchemaStore store, UndoStore undos) {
        this.undos = undos;
        this.stations = stations;
        this.store = store;
    }

    /// Stations by the name of their schema; those without one are not there.
    public Map<String, List<String>> bySchema() {
        Map<String, List<String>> all = new TreeMap<>();
        for (StationsReply.Station station : stations.all()) {
            if (!station.schema().isEmpty()) {
                all.computeIfAbsent(station.schema(), _ -> new ArrayList<>()).add(station.name());
            }
        }
        return all;
    }

    public List<String> having(String schema) {
        return bySchema().getOrDefault(schema, List.of());
    }

    /// Checks that a station can use a schema.
    ///
    /// @throws Refusal `UNKNOWN`; `REFUSED` for a Protobuf file without a message
    public void check(String name) {
        Schema schema = store.byName(name.toLowerCase(Locale.ROOT)).orElseThrow(() -> Registry.unknown(name));
        SchemaVersion active = schema.activeVersion().orElse(null);
        if (active != null
                && Registry.kind(schema) == SchemaKind.PROTOBUF
                && active.messageStructName().isEmpty()) {
            try {
                Schemas.read(new Registry(store).text(schema, active));
            } catch (SchemaFault fault) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        SchemaAdmin.FAULT,
                        "Cannot attach schema " + schema.name() + ": " + fault.getMessage());
            }
        }
    }

    /// Attaches a schema, takes it off, or says who checks.
    ///
    /// @throws Refusal `UNKNOWN` for station or schema; `INVALID` when nothing is said, or of no schema
    public void set(String name, StationSchema wish, String user) {
        if (wish.schema() == null && wish.enforced() == null) {
            throw Refusal.invalid("Nothing to update; specify 'schema' or 'enforced'");
        }
        StationsReply.Station station = stations.get(name);
        if (StationsReply.isStream(station.name())) {
            throw Refusal.invalid(
                    name + " is a JetStream stream created by a NATS client; schemas can be attached only to stations");
        }
        String schema = wish.schema() == null ? station.schema() : wish.schema().toLowerCase(Locale.ROOT);
        if (!schema.isEmpty()) {
            check(schema);
            stations.attachSchema(station.name(), schema, wish.enforced(), user);
        } else if (wish.enforced() == null) {
            stations.detachSchema(station.name(), user);
        } else {
            throw Refusal.invalid(
                    "Cannot set 'enforced': station " + station.name() + " has no schema; attach one first");
        }
    }

    /// Like [#set], and records how to undo the change.
    public DoneView setUndoably(String name, StationSchema wish, String user) {
        StationsReply.Station before = stations.get(name);
        set(name, wish, user);
        boolean isSame = (wish.schema() == null || wish.schema().equalsIgnoreCase(before.schema()))
                && (wish.enforced() == null || wish.enforced() == before.enforced());
        if (isSame) {
            return DoneView.OK;
        }
        StationSchema previous =
                new StationSchema(before.schema(), before.schema().isEmpty() ? null : (Boolean) before.enforced());
        try {
            return new DoneView(
                    true,
                    undos.add(UNDO_KIND, before.name(), Json.mapper().writeValueAsString(previous), user)
                            .id());
        } catch (MetadataException e) {
            log.warn(
                    "[station {}] The schema was changed, but the change cannot be undone: {}",
                    before.name(),
                    e.getMessage());
            return DoneView.OK;
        }
    }

    @Override
    public String kind() {
        return UNDO_KIND;
    }

    @Override
    public String takeBack(Undo undo) {
        set(undo.target(), Json.mapper().readValue(undo.data(), StationSchema.class), undo.user());
        return "the schema change of station " + undo.target();
    }

    /// Has clients get the version that is in force now.
    ///
    /// @return stations whose clients were told
    /// @throws Refusal `UNAVAILABLE` naming those where that failed, after all were tried
    List<String> tell(String schema, String user) {
        List<String> told = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        String why = "";
        for (String station : having(schema)) {
            try {
                stations.attachSchema(station, schema, null, user);
                told.add(station);
            } catch (Refusal | BrokerException e) {
                failed.add(station);
                why = String.valueOf(e.getMessage());
            }
        }
        if (!failed.isEmpty()) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "SM-SCHEMA-NOT-TOLD",
                    "The version is active, but notifying the clients of " + String.join(", ", failed) + " failed: "
                            + why + ". Activate it again to retry");
        }
        return told;
    }
}
