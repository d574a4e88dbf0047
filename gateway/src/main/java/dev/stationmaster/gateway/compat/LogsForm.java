package dev.stationmaster.gateway.compat;

import dev.stationmaster.gateway.logs.SystemLogEntry;
import java.util.List;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;

/// `getSystemLogs`.
public record LogsForm(List<Entry> logs) {

    @JsonNaming(SnakeCaseStrategy.class)
    public record Entry(long messageSeq, String type, String source, String data, String createdAt) {}

    public static LogsForm of(List<SystemLogEntry> entries) {
        return new LogsForm(entries.stream()
                .map(entry -> new Entry(
                        entry.sequence(), entry.type(), entry.source(), entry.text(), StationForms.time(entry.time())))
                .toList());
    }
}
