package dev.stationmaster.engine.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.Outcome;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PubAckTest {
    private static String ack(Outcome outcome) {
        return new String(PubAck.of("s", "", outcome), StandardCharsets.UTF_8);
    }

    @Test
    void reportsSequenceDomainAndDuplicate() {
        assertThat(ack(new Outcome.Stored(7))).isEqualTo("{\"stream\":\"s\", \"seq\":7}");
        assertThat(PubAck.of("s", "hub", new Outcome.Duplicate(Long.MAX_VALUE)))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"stream\":\"s\", \"domain\":\"hub\", \"seq\":9223372036854775807,\"duplicate\": true}");
    }

    @Test
    void escapesStreamAndDomain() {
        assertThat(PubAck.of("ü\"", "a\\b", new Outcome.Stored(1)))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"stream\":\"ü\\\"\", \"domain\":\"a\\\\b\", \"seq\":1}");
        assertThat(PubAck.of("a\tb", "", new Outcome.Stored(1)))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"stream\":\"a\\u0009b\", \"seq\":1}");
    }

    @Test
    void codesTellWhetherAPublishMayBeSentAgain() {
        assertThat(ack(new Outcome.Unknown(false, "no leader"))).contains("\"code\":503,\"err_code\":10008,");
        assertThat(ack(new Outcome.Unknown(true, "no leader"))).contains("\"code\":504,\"err_code\":10077,");
    }
}
