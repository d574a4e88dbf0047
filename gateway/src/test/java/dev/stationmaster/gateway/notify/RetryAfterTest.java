package dev.stationmaster.gateway.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryAfterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7                             | ''                            | 7000
            1.5                           | ''                            | 1500
            99999999999999999999          | ''                            | 3600000
            -5                            | ''                            | 0
            soon                          | ''                            | 0
            Mon, 01 Jun 2026 12:02:00 GMT | ''                            | 120000
            Mon, 01 Jun 2026 09:00:45 GMT | Mon, 01 Jun 2026 09:00:00 GMT | 45000
            Mon, 01 Jun 2026 11:00:00 GMT | ''                            | 0
            Tue, 01 Jun 2027 12:00:00 GMT | ''                            | 3600000
            """)
    void secondsAndDatesAreReadAndBounded(String retryAfter, String date, long millis) {
        HttpHeaders headers =
                HttpHeaders.of(Map.of("Retry-After", List.of(retryAfter), "Date", List.of(date)), (_, _) -> true);
        assertThat(RetryAfter.millis(headers, Instant.parse("2026-06-01T12:00:00Z")))
                .isEqualTo(millis);
    }
}
