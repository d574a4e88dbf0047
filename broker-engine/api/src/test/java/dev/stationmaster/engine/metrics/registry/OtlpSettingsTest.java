package dev.stationmaster.engine.metrics.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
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
    void addsTheStandardPathIfThereIsNone() {
        assertThat(parse("http://127.0.0.1:4318", ""))
                .contains(new OtlpSettings(URI.create("http://127.0.0.1:4318/v1/metrics"), Duration.ofMinutes(1)));
        assertThat(parse("https://127.0.0.1/otlp/v1/metrics", "500"))
                .contains(new OtlpSettings(URI.create("https://127.0.0.1/otlp/v1/metrics"), Duration.ofMillis(500)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://127.0.0.1/api/v1/otlp  | http://127.0.0.1/api/v1/otlp/v1/metrics
            http://[::1]/a%20b/?tenant=1  | http://[::1]/a%20b/v1/metrics?tenant=1
            http://127.0.0.1/ingest       | http://127.0.0.1/ingest
            http://127.0.0.1/v1/metrics/  | http://127.0.0.1/v1/metrics/
            """)
    void extendsOnlyABaseAddress(String endpoint, URI expected) {
        assertThat(parse(endpoint, "").map(OtlpSettings::endpoint)).contains(expected);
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
