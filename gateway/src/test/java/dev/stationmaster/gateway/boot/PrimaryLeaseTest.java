package dev.stationmaster.gateway.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PrimaryLeaseTest {
    private final SettingsStore settings = MetadataStores.inMemory().settings();
    private long nanos;
    private final PrimaryLease first = new PrimaryLease(settings, () -> nanos);
    private final PrimaryLease second = new PrimaryLease(settings, () -> nanos);

    @BeforeEach
    void start() {
        first.renew();
        second.renew();
    }

    @Test
    void aRenewedLeaseStaysWithItsHolder() {
        nanos += PrimaryLease.TIMEOUT.toNanos();
        first.renew();
        second.renew();

        assertThat(first.isHeld()).isTrue();
        assertThat(second.isHeld()).isFalse();
    }

    @Test
    void aSilentHolderIsReplacedAfterTheTimeoutAndStepsDownWhenItReturns() {
        nanos += PrimaryLease.TIMEOUT.toNanos() - 1;
        second.renew();
        assertThat(second.isHeld()).isFalse();

        nanos++;
        second.renew();
        first.renew();

        assertThat(second.isHeld()).isTrue();
        assertThat(first.isHeld()).isFalse();
    }

    @Test
    void aStoppedHolderIsReplacedAtOnce() {
        first.close();
        second.renew();

        assertThat(second.isHeld()).isTrue();
    }
}
