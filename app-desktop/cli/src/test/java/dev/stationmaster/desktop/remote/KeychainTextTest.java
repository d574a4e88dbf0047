package dev.stationmaster.desktop.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeychainTextTest {
    @Test
    void anyTextIsStoredWithoutSyntaxAndReadBack() {
        for (String text : List.of("a\"b", "a\\", "two\nlines", "pä😀", "", "stationmaster-hex:41")) {
            assertThat(KeychainText.encode(text)).matches("[a-z0-9:-]+");
            assertThat(KeychainText.decode(KeychainText.encode(text))).isEqualTo(text);
        }
    }

    @Test
    void plainTextIsStoredAsItIs() {
        assertThat(KeychainText.encode("it's a $ecret")).isEqualTo("it's a $ecret");
        assertThat(KeychainText.decode("it's a $ecret")).isEqualTo("it's a $ecret");
    }
}
