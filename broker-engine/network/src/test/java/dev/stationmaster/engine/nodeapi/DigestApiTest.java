package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.replication.GroupId;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DigestApiTest {
    private final AtomicLong followerIndex = new AtomicLong(4);

    @Test
    void aFollowerIsDigestedOnceItHasAppliedWhatItsLeaderHas() {
        GroupHost groups = (GroupHost) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GroupHost.class},
                (_, method, arguments) -> method.getName().equals("leader")
                        ? 1
                        : digestAt(arguments[1].equals(1) ? 7 : followerIndex.incrementAndGet()));

        DigestApi.catchUp(groups, new GroupId("r3-1"), 1, 2).join();

        assertThat(followerIndex).hasValue(7);
    }

    private static CompletableFuture<byte[]> digestAt(long appliedIndex) {
        return CompletableFuture.completedFuture(
                ByteBuffer.allocate(128).putLong(appliedIndex).array());
    }
}
