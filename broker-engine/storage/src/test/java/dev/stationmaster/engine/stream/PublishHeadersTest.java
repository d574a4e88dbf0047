package dev.stationmaster.engine.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.stationmaster.engine.fuzz.HeaderBytes;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.testing.TestRun;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PublishHeadersTest {
    private static final byte[] BOTH =
            HeaderBlock.of(List.of(new Header("Msg-Id", "ours"), new Header("Nats-Msg-Id", "stock")));

    @Test
    void onlyStationsTakeTheirOwnHeaderForTheId() {
        assertThat(PublishHeaders.parse(BOTH, HeaderRules.STATION).messageId()).isEqualTo("ours");
        assertThat(PublishHeaders.parse(BOTH, HeaderRules.PLAIN).messageId()).isEqualTo("stock");
        byte[] own = HeaderBlock.of("msg-id", "ours");
        assertThat(PublishHeaders.parse(own, HeaderRules.PLAIN)).isEqualTo(PublishHeaders.NONE);
    }

    @Test
    void plainRulesAreSaidOnlyWhereTheyMakeADifference() {
        assertThat(plainRules(HeaderBlock.NONE)).isEqualTo(HeaderRules.STATION);
        assertThat(plainRules(HeaderBlock.of("Nats-Msg-Id", "a"))).isEqualTo(HeaderRules.STATION);
        assertThat(plainRules(BOTH)).isEqualTo(HeaderRules.PLAIN);
    }

    private static HeaderRules plainRules(byte[] headers) {
        return HeaderRules.ofPlainStream(HeaderRules.said(headers));
    }

    /// `-Dstationmaster.seed=N` sets the seed.
    @Test
    void anyBytesCanBeRead() {
        long seed = TestRun.seed();
        HeaderBytes any = new HeaderBytes(new Random(seed));
        for (int i = 0; i < TestRun.repetitions(5_000, 100_000); i++) {
            byte[] block = any.next();
            assertThatCode(() -> {
                        PublishHeaders.parse(block, HeaderRules.STATION);
                        PublishHeaders.parse(block, HeaderRules.PLAIN);
                    })
                    .as("seed %d, block %d: %s", seed, i, new String(block, ISO_8859_1))
                    .doesNotThrowAnyException();
        }
    }
}
