package dev.stationmaster.metadata;

import java.time.Instant;

/// Something that somebody changed.
///
/// @param id given by the store, 0 before
/// @param station whose page shows the entry, `""` for none
/// @param action what was done, as a stable word; `""` in entries of older versions
/// @param target what it was done to, `""` for nothing that has a name
/// @param message both in a sentence
/// @param address that the call came from, `""` where there was none or it is not known
public record AuditEntry(
        long id,
        String station,
        String action,
        String target,
        String message,
        String user,
        String address,
        Instant at) {}
