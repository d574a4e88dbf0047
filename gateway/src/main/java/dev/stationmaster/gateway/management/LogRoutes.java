package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.api.MonitoringEndpoints;
import dev.stationmaster.gateway.compat.LogsForm;
import dev.stationmaster.gateway.http.Response;
import dev.stationmaster.gateway.logs.SystemLogs;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/// Serves the log endpoints of [MonitoringEndpoints].
public final class LogRoutes {
    private static final Map<String, Set<String>> TYPES = Map.of(
            "err",
            Set.of("err"),
            "warn",
            Set.of("warn"),
            "info",
            Set.of("info"),
            "sys",
            Set.of("sys"),
            "external",
            Set.of("err", "warn", "info"));

    private final SystemLogs logs;

    public LogRoutes(SystemLogs logs) {
        this.logs = logs;
    }

    public void addTo(ApiRouter router) {
        router.add(MonitoringEndpoints.LIST_LOGS, this::list);
        router.addRaw(MonitoringEndpoints.DOWNLOAD_LOGS, _ -> Response.stream(200, Response.TEXT, logs::writeTo));
    }

    private LogsForm list(ApiRequest<Void> request) throws IOException {
        Set<String> types = TYPES.get(MonitoringEndpoints.LOG_TYPE.of(request));
        String source = MonitoringEndpoints.LOG_SOURCE.of(request);
        return LogsForm.of(logs.page(
                name -> types == null || source.equals("empty") || source.equals(name),
                type -> types == null || types.contains(type),
                sequenceMax(MonitoringEndpoints.LOG_START.of(request))));
    }

    private static long sequenceMax(String startIndex) {
        try {
            long sequence = Long.parseLong(startIndex);
            return sequence > 0 ? sequence : Long.MAX_VALUE;
        } catch (NumberFormatException _) {
            return Long.MAX_VALUE;
        }
    }
}
