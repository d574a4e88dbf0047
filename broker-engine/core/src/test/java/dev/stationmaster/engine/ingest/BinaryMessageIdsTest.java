package dev.stationmaster.engine.ingest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.partition.Partition;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.StreamConfig;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BinaryMessageIdsTest {
    private Partition partition;

    @BeforeEach
    void create(@TempDir Path directory) {
        StreamConfig config = StreamConfig.of("s", List.of("s"));
        partition = Partition.create(1, config.keepingAs(config, 60_000_000_000L), 1, directory);
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @ParameterizedTest
    @CsvSource({
        "msg-id, 61ff, 61fe",
        "Nats-Msg-Id, 61ff, 61fe",
        "Nats-Msg-Id, 61ff, 61efbfbd",
        "msg-id, 6101, 6102",
        "msg-id, 0001, 0002",
        "msg-id, 610a62, 610d62"
    })
    void idsThatDifferInAnyByteAreDifferent(String name, String first, String second) {
        assertThat(publish(line(name, first))).isEqualTo(new Outcome.Stored(1));
        assertThat(publish(line(name, second))).isEqualTo(new Outcome.Stored(2));
        assertThat(publish(line(name, first))).isEqualTo(new Outcome.Duplicate(1));
        assertThat(publish(line(name, second))).isEqualTo(new Outcome.Duplicate(2));
    }

    @Test
    void consumersGetTheOriginalAndMayForwardItUnderAnotherId() {
        publish(line("msg-id", "61ff"));
        String stored = new String(partition.load(1).headers(), ISO_8859_1);
        String copy = "MSG-ID: binary-id:Yf8=\r\n";

        assertThat(stored).isEqualTo("NATS/1.0\r\n" + copy + line("msg-id", "61ff") + "\r\n");
        assertThat(new StationMessage("s", 1, 1, 1, "s", partition.load(1).headers(), new byte[0]).headers())
                .containsExactly(new HeaderBlock.Header("msg-id", "binary-id:Yf8="));
        assertThat(publish(copy + "msg-id: other\r\n")).isEqualTo(new Outcome.Stored(2));
        assertThat(partition.load(2).headers()).isEqualTo(HeaderBlock.of("msg-id", "other"));
    }

    @Test
    void anExpectedIdIsComparedByItsBytes() {
        publish(line("Nats-Msg-Id", "61ff"));

        assertThat(publish(line("Nats-Expected-Last-Msg-Id", "61fe"))).isInstanceOf(Outcome.Refused.class);
        assertThat(publish(line("Nats-Expected-Last-Msg-Id", "61ff"))).isEqualTo(new Outcome.Stored(2));
    }

    private static String line(String name, String hex) {
        return name + ": " + new String(HexFormat.of().parseHex(hex), ISO_8859_1) + "\r\n";
    }

    private Outcome publish(String lines) {
        byte[] sent = ("NATS/1.0\r\n" + lines + "\r\n").getBytes(ISO_8859_1);
        byte[] headers = HeaderCheck.known(sent, HeaderRules.said(sent));
        return partition.append("s", headers, new byte[0], HeaderRules.STATION, 2);
    }
}
