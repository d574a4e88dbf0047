package dev.stationmaster.gateway.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.MetadataStores;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class DatabaseProbeTest {
    private static final DatabaseProbe.Reading DOWN = new DatabaseProbe.Reading(false, Optional.empty());

    private static DatabaseProbe.Reading read(MetadataStores stores, Duration timeout) {
        return new DatabaseProbe(stores, new SimpleMeterRegistry().timer("query"), Clock.systemUTC(), timeout)
                .read()
                .join();
    }

    private static MetadataStores stores(InvocationHandler handler) {
        return (MetadataStores) Proxy.newProxyInstance(
                MetadataStores.class.getClassLoader(), new Class<?>[] {MetadataStores.class}, handler);
    }

    @Test
    void aDatabaseThatRespondsIsUp() {
        DatabaseProbe.Reading reading = read(MetadataStores.inMemory(), Duration.ofMinutes(1));
        assertThat(reading.isUp()).isTrue();
        assertThat(reading.deadLetters()).isPresent();
    }

    @Test
    void aDatabaseThatFailsIsDown() {
        MetadataStores failing = stores((_, _, _) -> {
            throw new IllegalStateException("connection refused");
        });
        assertThat(read(failing, Duration.ofMinutes(1))).isEqualTo(DOWN);
    }

    @Test
    void aDatabaseThatHangsIsDown() {
        CountDownLatch released = new CountDownLatch(1);
        MetadataStores hanging = stores((_, _, _) -> {
            released.await();
            throw new IllegalStateException("released");
        });
        assertThat(read(hanging, Duration.ofMillis(10))).isEqualTo(DOWN);
        released.countDown();
    }
}
