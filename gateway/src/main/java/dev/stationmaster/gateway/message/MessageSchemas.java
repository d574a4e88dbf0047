package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.schema.MessageSchema;

/// The schemas of stations, for who reads and sends their messages. Thread-safe; may block.
public interface MessageSchemas {
    /// @throws dev.stationmaster.gateway.Refusal when that version is gone, or can not be had now
    MessageSchema of(SchemaTerm term);

    /// Holds a message against the version in force, if there is one.
    ///
    /// @throws dev.stationmaster.gateway.Refusal `REFUSED` with rule and field; `UNAVAILABLE` when nobody can tell
    void check(StationsReply.Station station, byte[] payload);
}
