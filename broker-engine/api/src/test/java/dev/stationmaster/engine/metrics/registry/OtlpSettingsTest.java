package dev.stationmaster.engine.metrics.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtlpSettingsTest {
    private static Optional<OtlpSettings> parse(String endpoint, String interval) {
        return OtlpSettings.from(
                Map.of(OtlpSettings.ENDPOINT_VARIABLE, endpoint, OtlpSettings.INTERVAL_VARIABLE, interval));
    }

    @Test
    void isOffWithoutAnEndpoint() {
        assertThat(OtlpSettings.from(Map.of())).isEmpty();
        assertThat(parse(" ", "500")).isEmpty();
    }

    @Test
    void addsTheStandardPathOnlyIfThereIsNone() {
        assertThat(parse("http://127.0.0.1:4318", ""))
                .contains(new OtlpSettings(URI.create("http://127.0.0.1:4318/v1/metrics"), Duration.ofMinutes(1)));
        assertThat(parse("https://127.0.0.1/otlp/v1/metrics", "500"))
                .contains(new OtlpSettings(URI.create("https://127.0.0.1/otlp/v1/metrics"), Duration.ofMillis(500)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BASE=http://127.0.0.1:4318                                        | http://127.0.0.1:4318/v1/metrics
            BASE=http://127.0.0.1/otlp                                        | http://127.0.0.1/otlp/v1/metrics
            BASE=http://[::1]/a%20b/?tenant=1                                 | http://[::1]/a%20b/v1/metrics?tenant=1
            BASE=http://127.0.0.1/a METRICS=http://127.0.0.1/b                | http://127.0.0.1/b
            METRICS=http://127.0.0.1/b STATIONMASTER_OTLP_ENDPOINT=http://127.0.0.1/c | http://127.0.0.1/c
            BASE=http://127.0.0.1 OTEL_METRICS_EXPORTER=console,otlp          | http://127.0.0.1/v1/metrics
            BASE=http://127.0.0.1 OTEL_METRICS_EXPORTER=none                  |
            BASE=http://127.0.0.1 OTEL_SDK_DISABLED=true                      |
            BASE=http://127.0.0.1 OTEL_EXPORTER_OTLP_PROTOCOL=grpc            |
            BASE=http://127.0.0.1 OTEL_EXPORTER_OTLP_METRICS_PROTOCOL=grpc    |
            BASE=localhost:4317                                               |
            """)
    void theStandardVariablesFollowTheSpecificationAndNeverPreventTheStart(String variables, URI expected) {
        Map<String, String> environment = Stream.of(variables
                        .replace("BASE=", "OTEL_EXPORTER_OTLP_ENDPOINT=")
                        .replace("METRICS=", "OTEL_EXPORTER_OTLP_METRICS_ENDPOINT=")
                        .split(" ", -1))
                .map(variable -> variable.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

        assertThat(OtlpSettings.from(environment).map(OtlpSettings::endpoint)).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void rejectsInvalidValuesByName() {
        assertThatThrownBy(() -> parse("localhost:4317", ""))
                .hasMessageStartingWith("STATIONMASTER_OTLP_ENDPOINT is 'localhost:4317', but must be an HTTP");
        assertThatThrownBy(() -> parse("http://user:secret@127.0.0.1", ""))
                .hasMessageContaining("must not contain credentials")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> parse("http://127.0.0.1", "1s"))
                .hasMessage("STATIONMASTER_OTLP_INTERVAL_MS is '1s', but must be a number of milliseconds"
                        + " between 100 and 3600000");
    }
}
