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

    static final String METRICS_PATH = "/v1/metrics";

    private static final long INTERVAL_MILLIS_DEFAULT = 60_000;
    private static final long INTERVAL_MILLIS_MIN = 100;
    private static final long INTERVAL_MILLIS_MAX = 3_600_000;

    /// Empty if no endpoint is set. [#ENDPOINT_VARIABLE] takes precedence over the [StandardEndpoint], and gets the
    /// path `/v1/metrics` only if it has none.
    ///
    /// @throws InvalidInputException if one of our own variables has an invalid value
    public static Optional<OtlpSettings> from(Map<String, String> environment) {
        String endpoint = environment.getOrDefault(ENDPOINT_VARIABLE, "").strip();
        Optional<URI> url =
                endpoint.isEmpty() ? new StandardEndpoint(environment).read() : Optional.of(parseEndpoint(endpoint));
        String interval = environment.getOrDefault(INTERVAL_VARIABLE, "").strip();
        return url.map(found -> new OtlpSettings(found, parseInterval(interval)));
    }

    private static URI parseEndpoint(String value) {
        URI uri = parseUrl(ENDPOINT_VARIABLE, value);
        return uri.getPath().length() <= 1 ? uri.resolve(METRICS_PATH) : uri;
    }

    /// @throws InvalidInputException unless it is an HTTP or HTTPS URL without credentials
    static URI parseUrl(String variable, String value) {
        URI uri;
        try {
            uri = new URI(value);
        } catch (URISyntaxException _) {
            throw invalidUrl(variable, value);
        }
        if (uri.getUserInfo() != null) {
            throw new InvalidInputException(
                    variable + " must not contain credentials; set OTEL_EXPORTER_OTLP_HEADERS instead");
        }
        if (uri.getHost() == null || !Set.of("http", "https").contains(String.valueOf(uri.getScheme()))) {
            throw invalidUrl(variable, value);
        }
        return uri;
    }

    private static InvalidInputException invalidUrl(String variable, String value) {
        return new InvalidInputException("%s is '%s', but must be an HTTP or HTTPS URL, such as http://collector:4318"
                .formatted(variable, value));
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
