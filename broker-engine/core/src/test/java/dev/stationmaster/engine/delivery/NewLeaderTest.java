package dev.stationmaster.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NewLeaderTest {
    @Test
    void aLeaderThatHasNotLearnedTheFeatureLevelTakesItFromItsStreams() {
        DeliveryWorld world = new DeliveryWorld().stream("S", "s");
        world.group.partitions.get("S").provenFeatureLevel = 7;

        world.takeOver();

        assertThat(world.group.features().current()).isEqualTo(7);
    }
}
