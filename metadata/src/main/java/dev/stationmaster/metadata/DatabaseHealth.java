package dev.stationmaster.metadata;

import java.util.Optional;

/// Whether the database responds, and whether it can be used.
///
/// @param fault why it refuses statements. If it hides the schema's version, `status` is
///     [MetadataStatus.Unavailable] although the server responds.
public record DatabaseHealth(MetadataStatus status, Optional<DatabaseFault> fault) {}
