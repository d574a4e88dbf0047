package dev.stationmaster.engine.metrics.registry;

import dev.stationmaster.engine.input.InvalidInputException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Where and how often a process pushes its metrics over OTLP/HTTP.
public record OtlpSettings(URI endpoint, Duration interval) {
    public static final String ENDPOINT_VARIABLE = "STATIONMASTER_OTLP_ENDPOINT";
    public static final String INTERVAL_VARIABLE = "STATIONMASTER_OTLP_INTERVAL_MS";

    private static final long INTERVAL_MILLIS_DEFAULT = 60_000;
    private static final long INTERVAL_MILLIS_MIN = 100;
    private static final long INTERVAL_MILLIS_MAX = 3_600_000;

    /// Empty if no endpoint is set. A base address, whose path is empty or ends in `/` or `/otlp`, gets
    /// `/v1/metrics`. Any other path is used as given.
    ///
    /// @throws InvalidInputException if a variable has an invalid value
    public static Optional<OtlpSettings> from(Map<String, String> environment) {
        String endpoint = environment.getOrDefault(ENDPOINT_VARIABLE, "").strip();
        if (endpoint.isEmpty()) {
            return Optional.empty();
        }
        String interval = environment.getOrDefault(INTERVAL_VARIABLE, "").strip();
        return Optional.of(new OtlpSettings(parseEndpoint(endpoint), parseInterval(interval)));
    }

    private static URI parseEndpoint(String value) {
        URI uri;
        try {
            uri = new URI(value);
        } catch (URISyntaxException _) {
            throw invalidEndpoint(value);
        }
        if (uri.getUserInfo() != null) {
            throw new InvalidInputException(
                    ENDPOINT_VARIABLE + " must not contain credentials; set OTEL_EXPORTER_OTLP_HEADERS instead");
        }
        if (uri.getHost() == null || !Set.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
            throw invalidEndpoint(value);
        }
        String path = uri.getRawPath().replaceFirst("/$", "");
        boolean isBase = path.isEmpty()
                || path.endsWith("/otlp")
                || (uri.getRawPath().endsWith("/") && !path.endsWith("/metrics"));
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        return isBase
                ? URI.create(uri.getScheme() + "://" + uri.getRawAuthority() + path + "/v1/metrics" + query)
                : uri;
    }

    private static InvalidInputException invalidEndpoint(String value) {
        return new InvalidInputException("%s is '%s', but must be an HTTP or HTTPS URL, such as http://collector:4318"
                .formatted(ENDPOINT_VARIABLE, value));
    }

    private static Duration parseInterval(String value) {
        if (value.isEmpty()) {
            return Duration.ofMillis(INTERVAL_MILLIS_DEFAULT);
        }
        long millis = value.matches("[0-9]{1,18}") ? Long.parseLong(value) : -1;
        if (millis < INTERVAL_MILLIS_MIN || millis > INTERVAL_MILLIS_MAX) {
            throw new InvalidInputException("%s is '%s', but must be a number of milliseconds between %s and %s"
                    .formatted(INTERVAL_VARIABLE, value, INTERVAL_MILLIS_MIN, INTERVAL_MILLIS_MAX));
        }
        return Duration.ofMillis(millis);
    }
}
