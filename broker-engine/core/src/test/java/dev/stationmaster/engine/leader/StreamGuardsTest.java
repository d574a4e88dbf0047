package dev.stationmaster.engine.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.delivery.DeliveryWorld;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A failure in one stream's deliveries is that stream's matter, and passes.
class StreamGuardsTest {
    private final DeliveryWorld world = new DeliveryWorld().stream("A", "a").stream("B", "b");

    @BeforeEach
    void consumers() {
        world.consumer("A", "c", "");
        world.consumer("B", "c", "");
        world.router.broken.add("boom");
    }

    @Test
    void whatFailsAtOneStreamLeavesTheOthersAlone() {
        world.pull("A", "c", "boom", "1");
        world.pull("B", "c", "well", "1");

        world.store("A", "a", 1);
        world.store("B", "b", 1);

        assertThat(world.got("well")).isEqualTo("#1*1(0)");
    }

    @Test
    void theStreamThatFailedGoesOnAfterAPause() {
        world.pull("A", "c", "boom", "1");
        world.store("A", "a", 1);

        world.pull("A", "c", "early", "1");
        assertThat(world.got("early")).isEqualTo("409 Leadership Change");
        assertThat(world.info("A", "c").at("/error/err_code").asInt()).isEqualTo(10008);

        world.group.advance(200);
        world.pull("A", "c", "again", "1");
        assertThat(world.got("again")).isEqualTo("#1*1(0)");
    }

    @Test
    void aFailureInATimerOrAnAckStaysInside() {
        world.store("A", "a", 2);
        world.pull("A", "c", "inbox", "1");
        var delivery = world.messages("inbox").getFirst();
        // Ends with the pull's expiry, told to an inbox that breaks.
        world.pull("A", "c", "late", "{\"batch\":5,\"expires\":50000000}");
        world.router.broken.add("late");
        world.group.advance(1000);
        world.router.broken.add("confirm");
        world.send(delivery.reply(), "confirm", "+ACK");
        world.group.advance(1000);

        world.pull("A", "c", "after", "{\"batch\":5,\"no_wait\":true}");
        assertThat(world.got("after")).contains("#2*");
    }

    @Test
    void aStreamThatKeepsFailingRestsLongerEachTime() {
        long rests = 0;
        for (int failure = 1; failure <= 10; failure++) {
            world.pull("A", "c", "boom", "1");
            if (failure == 1) {
                world.store("A", "a", 1);
            }
            assertThat(world.desk.isResting("A")).isTrue();
            for (rests = 0; world.desk.isResting("A"); rests += 50) {
                world.group.advance(50);
            }
        }
        assertThat(rests).isEqualTo(10_000);
    }
}
