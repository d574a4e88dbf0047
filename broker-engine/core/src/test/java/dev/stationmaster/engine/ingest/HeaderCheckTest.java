package dev.stationmaster.engine.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.stream.HeaderRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The numbers are what nats-server 2.15.3 answers where a stream does not allow it.
class HeaderCheckTest {
    @ParameterizedTest
    @ValueSource(strings = {"Nats-Msg-Id", "Nats-Schedule-Target", "nats-ttl", "X-Nats-TTL", "Nats-TTL-Of-Mine"})
    void otherHeadersAreLetThrough(String name) {
        assertThat(problem(message("_INBOX.a", HeaderBlock.of(name, "5s")))).isNull();
    }

    @Test
    void batchesWithoutAnswersAreRefused() {
        assertThat(problem(message("_INBOX.a.10.fail.1.0.$FI", HeaderBlock.NONE)))
                .extracting(JetStreamError::errorCode)
                .isEqualTo(10205);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "\r\n\r\n", "A: b\r\n\r\n", "NATS/1.0\r\nA: b\r\n", "NATS/1.0", "NATS/2.0\r\n\r\n"})
    void whatIsNoHeaderBlockIsRefused(String block) {
        JetStreamError problem = problem(message("", block.getBytes(UTF_8)));
        assertThat(problem).extracting(JetStreamError::errorCode).isEqualTo(10003);
        assertThat(problem.description()).contains("header block of " + block.length() + " bytes");
    }

    @Test
    void aStatusIsNotStored() {
        byte[] status = "NATS/1.0 404 No Messages\r\nNats-Rollup: SUB\r\n\r\n".getBytes(UTF_8);
        assertThat(HeaderCheck.known(status, HeaderRules.said(status))).isEqualTo(HeaderBlock.of("Nats-Rollup", "sub"));
    }

    private static JetStreamError problem(Message message) {
        return HeaderCheck.problem(message, HeaderRules.said(message.headers()));
    }

    private static Message message(String reply, byte[] headers) {
        return new Message("a", reply, headers, new byte[0]);
    }
}
