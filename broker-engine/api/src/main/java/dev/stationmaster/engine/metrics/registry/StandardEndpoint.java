package dev.stationmaster.engine.metrics.registry;

import dev.stationmaster.engine.input.InvalidInputException;
import java.net.URI;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the receiver's URL from OpenTelemetry's own variables
/// (https://opentelemetry.io/docs/specs/otel/protocol/exporter/). They may be meant for another program, so a value
/// that
/// cannot be used is logged and does not prevent the start.
final class StandardEndpoint {
    private static final Logger log = LoggerFactory.getLogger(StandardEndpoint.class);
    private static final String METRICS_VARIABLE = "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT";
    private static final String BASE_VARIABLE = "OTEL_EXPORTER_OTLP_ENDPOINT";
    private static final String PROTOCOL = "http/protobuf";

    private final Map<String, String> environment;

    StandardEndpoint(Map<String, String> environment) {
        this.environment = environment;
    }

    Optional<URI> read() {
        String variable = value(METRICS_VARIABLE).isPresent() ? METRICS_VARIABLE : BASE_VARIABLE;
        Optional<String> url = value(variable);
        if (url.isEmpty() || isTurnedOff()) {
            return Optional.empty();
        }
        String protocol = value("OTEL_EXPORTER_OTLP_METRICS_PROTOCOL")
                .or(() -> value("OTEL_EXPORTER_OTLP_PROTOCOL"))
                .orElse(PROTOCOL);
        if (!protocol.equalsIgnoreCase(PROTOCOL)) {
            log.warn("Metrics are not pushed: the OTLP protocol is '{}', but must be {}", protocol, PROTOCOL);
            return Optional.empty();
        }
        try {
            URI uri = OtlpSettings.parseUrl(variable, url.get());
            return Optional.of(variable.equals(BASE_VARIABLE) ? withMetricsPath(uri) : uri);
        } catch (InvalidInputException e) {
            log.warn("Metrics are not pushed: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private boolean isTurnedOff() {
        String exporters = value("OTEL_METRICS_EXPORTER").orElse("otlp");
        return value("OTEL_SDK_DISABLED").filter("true"::equalsIgnoreCase).isPresent()
                || Arrays.stream(exporters.split(",", -1)).map(String::strip).noneMatch("otlp"::equalsIgnoreCase);
    }

    private static URI withMetricsPath(URI base) {
        String path = base.getRawPath().replaceFirst("/$", "") + OtlpSettings.METRICS_PATH;
        String query = base.getRawQuery() == null ? "" : "?" + base.getRawQuery();
        return URI.create(base.getScheme() + "://" + base.getRawAuthority() + path + query);
    }

    private Optional<String> value(String variable) {
        return Optional.ofNullable(environment.get(variable)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
