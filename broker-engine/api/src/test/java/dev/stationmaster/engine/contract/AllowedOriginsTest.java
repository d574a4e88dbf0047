package dev.stationmaster.engine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedOriginsTest {
    private static final List<String> SHOP = List.of("https://Shop.example/", "http://10.0.0.7:8080");

    @ParameterizedTest
    @CsvSource({
        "'', 127.0.0.1:9000, true",
        "'', '', true",
        "'', stationmaster:4444, true",
        "'', localhost:9000, true",
        "'', '[::1]:9000', true",
        "'', shop.example, true",
        "'', evil.example:9000, false",
        "http://localhost:3000, 127.0.0.1:9000, true",
        "http://app.localhost, 127.0.0.1:9000, true",
        "http://127.0.0.1:9000, 127.0.0.1:9000, true",
        "http://[::1]:9000, '[::1]:9000', true",
        "https://shop.example, 127.0.0.1:9000, true",
        "https://shop.example:443, 127.0.0.1:9000, true",
        "http://10.0.0.7:8080, 127.0.0.1:9000, true",
        "http://10.0.0.7, 127.0.0.1:9000, false",
        "http://shop.example, 127.0.0.1:9000, false",
        "https://shop.example.evil.example, 127.0.0.1:9000, false",
        "https://localhost.evil.example, 127.0.0.1:9000, false",
        "http://127.0.0.1.evil.example, 127.0.0.1:9000, false",
        "http://evil.example:9000, evil.example:9000, false",
        "http://localhost@evil.example, 127.0.0.1:9000, false",
        "null, 127.0.0.1:9000, false",
        "file://, 127.0.0.1:9000, false",
    })
    void ofACallerWhoReachesUsOnThisMachineAlone(String origin, String host, boolean isAllowed) {
        assertThat(AllowedOrigins.of("127.0.0.1", SHOP).allows(origin, host)).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @CsvSource({
        "'', stationmaster.lan:4444, true",
        "http://192.168.1.5:9000, 192.168.1.5:9000, true",
        "http://192.168.1.5:9000, 192.168.1.5:7770, true",
        "http://192.168.1.6:9000, 192.168.1.5:9000, false",
        "http://evil.example:9000, evil.example:9000, false",
    })
    void ofACallerWhoMayComeFromElsewhere(String origin, String host, boolean isAllowed) {
        assertThat(AllowedOrigins.of("0.0.0.0", List.of()).allows(origin, host)).isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop.example", "*", "ftp://shop.example", "https://shop.example/path", "https://"})
    void namesAnEntryThatIsNoOrigin(String entry) {
        assertThatThrownBy(() -> AllowedOrigins.of("127.0.0.1", List.of(entry)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("invalid allowed origin " + entry);
    }
}
