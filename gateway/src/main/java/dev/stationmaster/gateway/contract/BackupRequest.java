package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/backup`.
///
/// @param stations names of stations, or of plain streams as `stream:NAME`; null or empty for the whole cluster
public record BackupRequest(@Nullable List<String> stations) {}
