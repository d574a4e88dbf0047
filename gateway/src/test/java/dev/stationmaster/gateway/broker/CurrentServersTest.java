package dev.stationmaster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Options;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class CurrentServersTest {
    @Test
    void theListIsReadOnceForEachReconnection() {
        String first = "nats://127.0.0.1:1";
        String second = "nats://127.0.0.1:2";
        AtomicReference<List<String>> servers = new AtomicReference<>(List.of(first));
        CurrentServers pool = new CurrentServers(servers::get);
        pool.initialize(new Options.Builder().server(first).build());
        pool.connectSucceeded(pool.nextServer());

        servers.set(List.of(first, second));
        assertThat(pool.nextServer()).hasToString(second);

        servers.set(List.of(first));
        pool.connectSucceeded(pool.nextServer());
        assertThat(pool.getServerList()).containsExactlyInAnyOrder(first, second);
        pool.nextServer();
        assertThat(pool.getServerList()).containsExactly(first);
    }
}
