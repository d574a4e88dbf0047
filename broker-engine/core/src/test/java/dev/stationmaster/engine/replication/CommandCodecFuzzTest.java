package dev.stationmaster.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.fuzz.Fuzzer;
import dev.stationmaster.engine.partition.Settings;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandCodecFuzzTest {
    @Test
    void anyBytesAreACommandOrRefused() {
        PartitionCommand putConsumer = new PartitionCommand.PutConsumer(
                4,
                "c",
                Settings.consumer("c", ConsumerConfig.AckPolicy.EXPLICIT, ConsumerConfig.DeliverPolicy.ALL, 0, "a.*"),
                PartitionCommand.Action.CREATE);
        List<byte[]> samples = Stream.concat(CommandCodecTest.commands().stream(), Stream.of(putConsumer))
                .map(CommandCodec::header)
                .toList();

        new Fuzzer(samples, Fuzzer::overwriteLength).run(20_000, input -> {
            try {
                read(input);
            } catch (IllegalArgumentException _) {
                return;
            }
            assertThat(CommandCodec.understands(input[0], input[1])).isTrue();
        });
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "append with a negative header length, 0101 0000000000000003 0000 ffffffff",
        "append with 1 GiB of headers,         0101 0000000000000003 0000 40000000",
        "consumer name of 64 MiB,              0801 0000000000000004 ffffff1f",
    })
    void aLengthBeyondTheInputIsRefusedBeforeItIsAllocated(String description, String hex) throws Exception {
        Fuzzer.check(
                HexFormat.of().parseHex(hex.replace(" ", "")),
                input -> assertThatIllegalArgumentException().as(description).isThrownBy(() -> read(input)));
    }

    @Test
    void aFieldLargerThanTheFirstAllocationIsReadWhole() {
        byte[] image = new byte[300_001];
        new Random(1).nextBytes(image);

        PartitionCommand read = read(CommandCodec.header(new PartitionCommand.RestoreConsumer(4, image)));

        assertThat(((PartitionCommand.RestoreConsumer) read).image()).isEqualTo(image);
    }

    private static PartitionCommand read(byte[] header) {
        return CommandCodec.read(ByteBuffer.wrap(header), ByteBuffer.allocate(0));
    }
}
