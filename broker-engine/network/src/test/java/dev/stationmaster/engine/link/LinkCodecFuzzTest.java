package dev.stationmaster.engine.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.fuzz.Fuzzer;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Payloads;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkCodecFuzzTest {
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false, true);

    private static List<LinkFrame> frames() {
        byte[] bytes = {1, 2, 3};
        Message message = new Message("a.b", "reply", bytes, bytes);
        Batch batch = new Batch(GroupId.META, 1, 2, 3, 2, 1, true, bytes, Payloads.of(bytes));
        RouteCard card = new RouteCard("n", "id", "c", true, "host", 1, List.of("url"), true, "disk", 2);
        return List.of(
                new LinkFrame.Challenge(bytes, LinkFrame.VERSION),
                new LinkFrame.Hello("c", 1, LinkFrame.Lane.LOG, bytes, bytes),
                new LinkFrame.Welcome(2, bytes),
                new LinkFrame.Refusal("reason"),
                new LinkFrame.Interest(true, List.of(new LinkFrame.Interest.Entry("a.*", "q", 2))),
                new LinkFrame.Core("a.b", true, List.of("q"), message),
                new LinkFrame.Commands(batch),
                new LinkFrame.Outcomes(BatchReply.of(batch, BatchReply.Kind.NOT_LEADER, 2)),
                new LinkFrame.Request(GroupId.META, new GroupRequest(message, ClientIdentity.ofNode(1))),
                new LinkFrame.Hint(GroupId.META, 7, 1),
                new LinkFrame.Applied(9),
                new LinkFrame.Disk(true),
                new LinkFrame.RouteHello(card, "user", LinkFrame.Lane.ASK, bytes, bytes),
                new LinkFrame.RouteWelcome(card, bytes),
                new LinkFrame.Gossip(List.of(new LinkFrame.Gossip.Known("n", "host", 1))),
                new LinkFrame.Assembly(true, "id", List.of(new Seat(1, "n", "disk", "host", 2))),
                new LinkFrame.Ping(),
                new LinkFrame.Pong());
    }

    @Test
    void everyFrameReadsBackWhereverItIsSplit() {
        for (LinkFrame frame : frames()) {
            byte[] bytes = encode(frame);
            for (int split = 0; split <= bytes.length; split++) {
                assertThat(decode(bytes, split))
                        .singleElement()
                        .satisfies(read -> assertThat(encode(read)).isEqualTo(bytes));
            }
        }
    }

    @Test
    void anyBytesAreFramesOrRefused() {
        List<byte[]> samples = frames().stream().map(LinkCodecFuzzTest::encode).toList();

        new Fuzzer(samples, Fuzzer::overwriteLength).run(3_000, input -> {
            decodeOrRefuse(input);
            // Most mutations change the size; with a matching length the fields are reached.
            if (input.length > Integer.BYTES) {
                decodeOrRefuse(ByteBuffer.wrap(input.clone())
                        .putInt(input.length - Integer.BYTES)
                        .array());
            }
        });
    }

    @ParameterizedTest
    @CsvSource({
        "00000003 0b 0000,          frame of 3 bytes is truncated",
        "00000006 05 00 ffffffff,   invalid list length -1",
        "0000000a 06 00000000 00 ffffffff, invalid list length -1",
    })
    void aMalformedFrameIsRefusedWithItsReason(String hex, String reason) {
        assertThatThrownBy(() -> decode(HexFormat.of().parseHex(hex.replace(" ", "")), 0))
                .cause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    private void decodeOrRefuse(byte[] input) {
        try {
            decode(input, input.length / 2);
        } catch (DecoderException refusal) {
            assertThat(refusal).hasCauseInstanceOf(IllegalArgumentException.class);
        }
        assertThat(allocator.metric().usedHeapMemory() + allocator.metric().usedDirectMemory())
                .as("bytes of buffers that are not released")
                .isZero();
    }

    /// Delivers the input in two reads.
    private List<LinkFrame> decode(byte[] input, int split) {
        EmbeddedChannel channel = new EmbeddedChannel(new LinkCodec());
        channel.config().setAllocator(allocator);
        try {
            channel.writeInbound(allocator.heapBuffer().writeBytes(Arrays.copyOf(input, split)));
            channel.writeInbound(allocator.heapBuffer().writeBytes(input, split, input.length - split));
            List<LinkFrame> frames = new ArrayList<>();
            channel.inboundMessages().forEach(frame -> frames.add((LinkFrame) frame));
            return frames;
        } finally {
            // Closing first would decode the refused bytes again.
            channel.pipeline().removeFirst();
            channel.finishAndReleaseAll();
        }
    }

    private static byte[] encode(LinkFrame frame) {
        EmbeddedChannel channel = new EmbeddedChannel(new LinkCodec());
        channel.writeOutbound(frame);
        ByteBuf encoded = channel.readOutbound();
        byte[] bytes = ByteBufUtil.getBytes(encoded);
        encoded.release();
        channel.close();
        return bytes;
    }
}
