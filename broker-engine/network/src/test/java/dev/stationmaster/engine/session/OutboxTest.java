package dev.stationmaster.engine.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.metrics.NodeCounters;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 128, 16_384, 300_000})
    void writesMessagesInOrderWithoutGrowingABuffer(int payloadBytes) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.config().setAllocator(new FixedSizeAllocator());
        Outbox outbox = new Outbox(channel, new NodeCounters(), SessionLimits.ofPayload(1 << 20), _ -> {});
        ClientSubscription subscription = new ClientSubscription(null, ">", "", "17", false);
        String payload = "x".repeat(payloadBytes);
        int messages = 2_000_000 / (payloadBytes + 500);
        StringBuilder expected = new StringBuilder();

        for (int i = 0; i < messages; i++) {
            String reply = "$JS.ACK." + "倉庫".repeat(60) + "." + i;
            Message message = new Message("orders", reply, new byte[0], payload.getBytes(UTF_8));
            outbox.put(new Outgoing.Delivery(subscription, message));
            expected.append("MSG orders 17 " + reply + " " + payloadBytes + "\r\n" + payload + "\r\n");
        }
        outbox.put("PONG\r\n".getBytes(UTF_8));
        channel.runPendingTasks();

        StringBuilder written = new StringBuilder();
        for (ByteBuf buffer = channel.readOutbound(); buffer != null; buffer = channel.readOutbound()) {
            written.append(buffer.toString(UTF_8));
            buffer.release();
        }
        assertThat(written.toString()).isEqualTo(expected + "PONG\r\n");
        assertThat(outbox.sentMessages()).isEqualTo(messages);
        assertThat(outbox.pendingBytes()).isZero();
    }

    /// Its buffers throw instead of growing.
    private static final class FixedSizeAllocator extends AbstractByteBufAllocator {
        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            return Unpooled.buffer(initialCapacity, initialCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            return newHeapBuffer(initialCapacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }
}
