package dev.stationmaster.engine.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrameReaderTest {
    @Test
    void framesAreTheSameWhereverTheInputIsCut() {
        byte[] input = FrameClient.concat(
                FrameClient.publish(7, "queue"),
                FrameClient.frame(Frame.HEARTBEAT, 0, new byte[0]),
                FrameClient.frame(Frame.BODY, 7, new byte[300]));
        for (int cut = 0; cut <= input.length; cut++) {
            FrameReader reader = new FrameReader(UnpooledByteBufAllocator.DEFAULT);
            List<String> frames = new ArrayList<>();
            List<ByteBuf> parts = List.of(
                    Unpooled.buffer().writeBytes(input, 0, cut),
                    Unpooled.buffer().writeBytes(input, cut, input.length - cut));
            for (ByteBuf part : parts) {
                reader.append(part);
                for (Frame frame = reader.peek(); frame != null; frame = reader.peek()) {
                    reader.skip(frame);
                    frames.add(frame.type() + "/" + frame.channel() + "/"
                            + frame.payload().readableBytes());
                }
                reader.compact();
            }

            assertThat(frames).containsExactly("1/7/14", "8/0/0", "3/7/300");
            assertThat(parts).allMatch(part -> part.refCnt() == 0);
        }
    }
}
