package dev.stationmaster.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.stationmaster.gateway.TrustedProxies;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
    private static final int BODY_BYTES = 1 << 20;

    @Test
    void aBodyInSmallChunksIsNotCopiedForEachChunk() throws BodyException {
        Admission admission = new Admission(Limits.ofBody(BODY_BYTES), TrustedProxies.NONE, RequestMemory.ofHeap());
        RequestBody body = new RequestBody(admission, 0, BODY_BYTES, false, () -> {});
        ByteBuf chunk = Unpooled.wrappedBuffer(new byte[1024]);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int sent = 0; sent < BODY_BYTES; sent += chunk.capacity()) {
            body.offer(chunk.readerIndex(0));
        }
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(body.whole()).hasSize(BODY_BYTES);
        assertThat(allocated).isLessThan(8L * BODY_BYTES);
    }
}
