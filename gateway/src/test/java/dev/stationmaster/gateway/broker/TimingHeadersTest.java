package dev.stationmaster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.MessageTiming;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimingHeadersTest {
    private static final Instant NOW = Instant.parse("2030-07-01T12:00:00Z");
    private static final TimingHeaders HEADERS = new TimingHeaders(ZoneOffset.UTC, option -> "--" + option);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {} | []
            {"ttl":"1d"} | [Nats-TTL=86400s]
            {"delay":"1h30m","ttl":"5m"} | [Nats-Schedule=@at 2030-07-01T13:30:00Z, Nats-Schedule-TTL=300s]
            {"at":"18:00","timeZone":"europe/berlin"} | [Nats-Schedule=@at 2030-07-01T16:00:00Z]
            {"at":"2030-07-01T11:59:30Z"} | [Nats-Schedule=@at 2030-07-01T11:59:30Z]
            {"every":"1 week"} | [Nats-Schedule=@every 604800s]
            {"cron":"30 9 * * 1-5","timeZone":"Asia/Tokyo"} | [Nats-Schedule=0 30 9 * * 1-5, Nats-Schedule-Time-Zone=Asia/Tokyo]
            {"cron":"5  30 9 * * *"} | [Nats-Schedule=5 30 9 * * *]
            {"cron":"@daily"} | [Nats-Schedule=@daily]
            """)
    void optionsBecomeHeaders(String timing, String expected) {
        assertThat(headers(timing)).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"delay":"1m","cron":"@daily"} | Only one of --delay, --at, --every and --cron
            {"every":"1m","timeZone":"UTC"} | --time-zone requires --at or --cron
            {"cron":"@daily","timeZone":"+02:00"} | --time-zone: '+02:00' is not a time zone
            {"delay":"10"} | --delay:
            {"delay":"99999d"} | --delay: '99999d' exceeds the limit of 36500d
            {"at":"30s"} | --at: '30s' is not a time
            {"at":"09:00"} | --at: '09:00' is in the past
            {"at":"9999-01-01"} | --at: '9999-01-01' is more than 36500 days
            {"every":"1500ms"} | --every: '1500ms' must be a whole number of seconds
            {"ttl":"0"} | --ttl: '0' must be a whole number of seconds, at least 1s
            {"cron":"* * *"} | --cron: '* * *' must have 5 fields
            """)
    void anErrorNamesTheOption(String timing, String expected) {
        assertThatThrownBy(() -> headers(timing))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith(expected);
    }

    @ParameterizedTest
    @CsvSource({"90,91000", "1m30s,91000", "never,", "0,"})
    void aStoredTtlGivesTheExpiry(String ttl, Long expected) {
        assertThat(TimingHeaders.expiryMillis(1_000, ttl).orElse(null)).isEqualTo(expected);
    }

    private static List<Map.Entry<String, String>> headers(String timing) {
        return HEADERS.of(Json.mapper().readValue(timing, MessageTiming.class), NOW);
    }
}
