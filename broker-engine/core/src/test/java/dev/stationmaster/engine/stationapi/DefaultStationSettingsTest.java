package dev.stationmaster.engine.stationapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.metadata.SettingsStore;
import dev.stationmaster.metadata.StationDefaults;
import dev.stationmaster.metadata.memory.MemoryStores;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultStationSettingsTest {
    private final SettingsStore store = new MemoryStores().settings();

    @ParameterizedTest
    @CsvSource({"3, 1, 1", "3, 5, 3", "5, 3, 3", "5, 4, 3", "5, 5, 5", "2, 5, 1"})
    void replicasAreLimitedToWhatTheClusterCanHold(String setting, int nodes, int expected) {
        store.put(StationDefaults.REPLICAS, setting);

        assertThat(new DefaultStationSettings(store, () -> nodes).current().replicas())
                .isEqualTo(expected);
    }

    @Test
    void theValuesReadLastApplyWhileTheDatabaseIsUnavailable() {
        AtomicBoolean isDown = new AtomicBoolean(true);
        SettingsStore failing = (SettingsStore) Proxy.newProxyInstance(
                SettingsStore.class.getClassLoader(), new Class<?>[] {SettingsStore.class}, (_, method, arguments) -> {
                    if (isDown.get()) {
                        throw new IllegalStateException("connection refused");
                    }
                    return method.invoke(store, arguments);
                });
        store.put(StationDefaults.RETENTION, "bytes=900");
        DefaultStationSettings defaults = new DefaultStationSettings(failing, () -> 1);
        assertThat(defaults.current()).isEqualTo(StationPlan.automatic());

        isDown.set(false);
        defaults.current();
        isDown.set(true);

        assertThat(defaults.current()).isEqualTo(StationPlan.automatic("bytes", 900, 1));
    }
}
