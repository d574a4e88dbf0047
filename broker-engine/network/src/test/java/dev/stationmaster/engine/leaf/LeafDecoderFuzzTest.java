package dev.stationmaster.engine.leaf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.fuzz.Fuzzer;
import dev.stationmaster.engine.fuzz.Mutations;
import dev.stationmaster.engine.fuzz.TokenMutations;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeafDecoderFuzzTest {
    private static final int PAYLOAD_BYTES_MAX = 8 << 20;
    private static final List<byte[]> SAMPLES = Stream.of(
                    "INFO {\"server_id\":\"a\"}\r\nCONNECT {\"name\":\"b\"}\r\n",
                    "LS+ a.*\r\nLS+ a.> workers 3\r\nLS- a.*\r\nLS- a.> workers\r\n",
                    "PING\r\n+OK\r\n\r\nPONG\r\n-ERR 'Stale Connection'\r\n",
                    "LMSG a.b 5\r\nhello\r\nLMSG a.b reply 0\r\n\r\n",
                    "LMSG a.b + reply one two 2\r\nhi\r\nLMSG a.b | one 2\r\nhi\r\n",
                    "HMSG inbox $JS.ACK.s.c.1.2.3@a.b 12 14\r\nNATS/1.0\r\n\r\nhi\r\n")
            .map(Mutations::bytes)
            .toList();

    @Test
    void theSamplesAreValid() {
        for (byte[] sample : SAMPLES) {
            assertThat(decode(sample, sample.length)).isNotEmpty().noneMatch(LeafOp.Violation.class::isInstance);
        }
    }

    @Test
    void anyBytesGiveTheSameOperationsHoweverTheyAreSplit() {
        new Fuzzer(SAMPLES, new TokenMutations(SAMPLES)::mutate).run(5_000, input -> {
            List<String> whole = describe(decode(input, input.length));
            assertThat(describe(decode(input, 1 + input.length / 20))).isEqualTo(whole);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "+OK\r\n"})
    void manyIgnoredLinesDoNotOverflowTheStack(String line) {
        byte[] input = (line.repeat(200_000) + "PING\r\n").getBytes(UTF_8);

        assertThat(decode(input, input.length)).containsExactly(new LeafOp.Ping());
    }

    @ParameterizedTest
    @ValueSource(strings = {"LMSG 2\r\nhi\r\n", "HMSG 0 2\r\nhi\r\n"})
    void aMessageWithoutASubjectIsAViolation(String text) {
        assertThat(decode(text.getBytes(UTF_8), 1)).singleElement().isInstanceOf(LeafOp.Violation.class);
    }

    /// Decodes up to the first violation, where a session closes its connection.
    private static List<LeafOp> decode(byte[] input, int bytesPerRead) {
        LeafDecoder decoder = new LeafDecoder(PAYLOAD_BYTES_MAX);
        ByteBuf in = Unpooled.wrappedBuffer(input).clear();
        List<LeafOp> operations = new ArrayList<>();
        while (in.writerIndex() < input.length) {
            in.writerIndex(Math.min(input.length, in.writerIndex() + bytesPerRead));
            for (LeafOp operation = decoder.next(in); operation != null; operation = decoder.next(in)) {
                operations.add(operation);
                if (operation instanceof LeafOp.Violation) {
                    return operations;
                }
            }
        }
        assertThat(in.refCnt()).as("references to the input buffer").isOne();
        return operations;
    }

    private static List<String> describe(List<LeafOp> operations) {
        return operations.stream()
                .map(operation -> switch (operation) {
                    case LeafOp.Info info -> "INFO " + Arrays.hashCode(info.json());
                    case LeafOp.Connect connect -> "CONNECT " + Arrays.hashCode(connect.json());
                    case LeafOp.Publish(var route, var message, var queues) ->
                        Arrays.deepToString(new Object[] {
                            route, queues, message.subject(), message.reply(), message.headers(), message.payload()
                        });
                    default -> operation.toString();
                })
                .toList();
    }
}
