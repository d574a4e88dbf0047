package dev.stationmaster.engine.message;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.fuzz.HeaderBytes;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.testing.TestRun;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HeaderBlockTest {
    private static final byte[] BLOCK = bytes("NATS/1.0\r\nKey: one\r\nkey:two\r\n$m_pm:  x y \r\nKey: three\r\n\r\n");

    @Test
    void keepsOrderCaseAndRepetition() {
        assertThat(HeaderBlock.headers(BLOCK))
                .containsExactly(
                        new Header("Key", "one"),
                        new Header("key", "two"),
                        new Header("$m_pm", "x y"),
                        new Header("Key", "three"));
        assertThat(HeaderBlock.values(BLOCK, "Key")).containsExactly("one", "three");
    }

    @Test
    void looksUpExactlyOrInAnyCase() {
        assertThat(HeaderBlock.value(BLOCK, "key")).isEqualTo("two");
        assertThat(HeaderBlock.value(BLOCK, "KEY")).isNull();
        assertThat(HeaderBlock.valueIgnoreCase(BLOCK, "KEY")).isEqualTo("one");
        assertThat(HeaderBlock.value(BLOCK, "Ke")).isNull();
        assertThat(HeaderBlock.value(HeaderBlock.NONE, "Key")).isNull();
    }

    @Test
    void appendingKeepsWhatWasThereByteForByte() {
        byte[] longer = HeaderBlock.append(BLOCK, List.of(new Header("Nats-Stream", "s")));
        assertThat(new String(longer, UTF_8))
                .isEqualTo("NATS/1.0\r\nKey: one\r\nkey:two\r\n$m_pm:  x y \r\nKey: three\r\nNats-Stream: s\r\n\r\n");
        assertThat(new String(HeaderBlock.of("A", "b"), UTF_8)).isEqualTo("NATS/1.0\r\nA: b\r\n\r\n");
    }

    @Test
    void removingTheLastHeaderLeavesNoBlock() {
        assertThat(HeaderBlock.without(HeaderBlock.of("A", "b"), "A")).isEmpty();
        assertThat(HeaderBlock.values(HeaderBlock.without(BLOCK, "Key"), "Key")).isEmpty();
        assertThat(HeaderBlock.without(BLOCK, "absent")).isSameAs(BLOCK);
    }

    @Test
    void aStatusBlockHasItsCodeAndText() {
        byte[] block = HeaderBlock.status(409, "Consumer Deleted", List.of(new Header("Nats-Pending-Messages", "1")));
        assertThat(new String(block, UTF_8))
                .isEqualTo("NATS/1.0 409 Consumer Deleted\r\nNats-Pending-Messages: 1\r\n\r\n");
        assertThat(HeaderBlock.statusCode(block)).isEqualTo(409);
        assertThat(HeaderBlock.status(503, "", List.of())).hasSize(16);
        assertThat(HeaderBlock.statusCode(BLOCK)).isZero();
    }

    @Test
    void brokenBlocksAreReadAsFarAsTheyGo() {
        for (int cut = 0; cut <= BLOCK.length; cut++) {
            byte[] torn = java.util.Arrays.copyOf(BLOCK, cut);
            assertThat(HeaderBlock.headers(torn)).hasSizeLessThanOrEqualTo(4);
            HeaderBlock.statusCode(torn);
            HeaderBlock.value(torn, "Key");
        }
        assertThat(HeaderBlock.headers(bytes("garbage"))).isEmpty();
        assertThat(HeaderBlock.headers(bytes("NATS/1.0\r\nno colon\r\nA:b\r\n\r\n")))
                .containsExactly(new Header("A", "b"));
        assertThat(HeaderBlock.append(bytes("garbage"), List.of(new Header("A", "b"))))
                .isEqualTo(HeaderBlock.of("A", "b"));
    }

    @Test
    void aStatusIsTakenOffAndTheHeadersStay() {
        assertThat(HeaderBlock.withoutStatus(BLOCK)).isSameAs(BLOCK);
        assertThat(HeaderBlock.withoutStatus(bytes("NATS/1.0 503\r\n\r\n"))).isEmpty();
        assertThat(HeaderBlock.withoutStatus(bytes("NATS/1.0 404 No Messages\r\nA: b\r\n\r\n")))
                .isEqualTo(HeaderBlock.of("A", "b"));
    }

    @Test
    void findsHeadersByTheBeginningOfTheirNames() {
        assertThat(HeaderBlock.headersOf(BLOCK, "Ke", "$")).isEqualTo(HeaderBlock.headers(BLOCK));
        assertThat(HeaderBlock.headersOf(BLOCK, "Nats-")).isEmpty();
    }

    /// `-Dstationmaster.seed=N` sets the seed.
    @Test
    void anyBytesCanBeReadAndAddedTo() {
        long seed = TestRun.seed();
        HeaderBytes any = new HeaderBytes(new Random(seed));
        for (int i = 0; i < TestRun.repetitions(5_000, 100_000); i++) {
            byte[] block = any.next();
            String what = "seed " + seed + ", block " + i + ": " + new String(block, ISO_8859_1);
            List<Header> before = HeaderBlock.headers(block);
            HeaderBlock.headersOf(block, "Nats-");
            HeaderBlock.value(block, "Nats-Msg-Id");
            HeaderBlock.valueIgnoreCase(block, "MSG-ID");
            HeaderBlock.values(block, "Nats-Msg-Id");
            HeaderBlock.statusCode(block);
            HeaderBlock.without(block, "Nats-Msg-Id");
            byte[] plain = HeaderBlock.withoutStatus(block);
            assertThat(HeaderBlock.headers(plain)).as(what).isEqualTo(before);
            byte[] longer = HeaderBlock.append(block, List.of(new Header("Added", "x")));
            assertThat(HeaderBlock.isWhole(longer)).as(what).isTrue();
            assertThat(HeaderBlock.headers(longer)).as(what).endsWith(new Header("Added", "x"));
            assertThat(HeaderBlock.isWhole(block)).as(what).isEqualTo(HeaderBlock.orNone(block).length > 0);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
