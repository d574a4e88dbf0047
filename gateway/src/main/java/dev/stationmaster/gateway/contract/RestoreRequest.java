package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/restore/plan`.
///
/// @param stations those to restore; null or empty for the whole backup
/// @param replicas for every station and stream; null or 0 keeps their own, as far as the cluster has nodes
public record RestoreRequest(
        @Nullable BackupManifest manifest,
        @Nullable List<String> stations,
        @Nullable Integer replicas) {}
