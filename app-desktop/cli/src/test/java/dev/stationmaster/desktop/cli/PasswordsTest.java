package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordsTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void onlyTheFirstLineIsTaken(String encoding) {
        ByteArrayInputStream in = new ByteArrayInputStream(" Grün 1! \r\nsecond\n".getBytes(Charset.forName(encoding)));

        assertThat(Passwords.readLine(in)).isEqualTo(" Grün 1! ");
        assertThat(Passwords.readLine(in)).isEqualTo("second");
        assertThatThrownBy(() -> Passwords.readLine(in)).hasMessage("No password on standard input");
    }

    @Test
    void anEndlessLineIsRefused() {
        ByteArrayInputStream in = new ByteArrayInputStream("x".repeat(100_000).getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> Passwords.readLine(in)).hasMessageContaining("limit of 256 bytes");
    }
}
