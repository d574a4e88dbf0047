package dev.stationmaster.engine.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.testing.TestRun;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HeaderTextTest {
    @Test
    void anyBytesSurviveDecodingAndEncoding() {
        long seed = TestRun.seed();
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(12)];
            random.nextBytes(bytes);
            String text = HeaderText.decode(bytes, 0, bytes.length);
            assertThat(HeaderText.encode(text)).as("seed %d", seed).isEqualTo(bytes);
            assertThat(HeaderText.printable(text)).as("seed %d", seed).isEqualTo(new String(bytes, UTF_8));
        }
    }

    @Test
    void theLowHalfOfASurrogatePairIsNotAnEscapedByte() {
        String text = Character.toString(0x1F4A9) + "\uFFFD";
        assertThat(HeaderText.encode(text + "\uDCA9"))
                .startsWith(text.getBytes(UTF_8))
                .endsWith(0xBD, 0xA9);
        assertThat(HeaderText.base64IfBinary(text)).isNull();
        assertThat(HeaderText.base64IfBinary("\uDCA9")).isEqualTo("qQ==");
    }

    @Test
    void aRewrittenBlockKeepsBytesThatAreNotUtf8() {
        byte[] block = "NATS/1.0\r\nGröße: \0ÿ\r\n\r\n".getBytes(ISO_8859_1);
        assertThat(HeaderBlock.of(HeaderBlock.exactHeaders(block))).isEqualTo(block);
        assertThat(HeaderBlock.headers(block)).containsExactly(new Header("Gr\uFFFD\uFFFDe", "\0\uFFFD"));
    }

    @Test
    void aLineBreakInAHeaderCannotStartAnother() {
        assertThat(HeaderBlock.headers(HeaderBlock.of("note", "x\r\nNats-Rollup: all")))
                .containsExactly(new Header("note", "x  Nats-Rollup: all"));
        assertThat(HeaderBlock.withoutBareLineEnds("NATS/1.0\r\na: 1\nmsg-id: 2\r\r\n\r\n".getBytes(UTF_8)))
                .asString(UTF_8)
                .isEqualTo("NATS/1.0\r\na: 1 msg-id: 2 \r\n\r\n");
    }
}
