package dev.stationmaster.engine.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.metadata.DeadLetter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DirectResendTest {
    private static final String SUBJECT = "$memphis_dls_orders.billing";

    @Test
    void everySubscriberIsServedExceptTheMembersThatPullTheCopy() {
        SwitchBoard router = new SwitchBoard();
        List<String> served = new ArrayList<>();
        for (String queue : List.of("", "workers", "workers", SUBJECT, "$memphis_orders_billing", "billing")) {
            router.subscribe(SUBJECT, queue, (_, _) -> served.add(queue));
        }
        Instant now = Instant.EPOCH;
        DeadLetter letter = new DeadLetter(
                1,
                "orders",
                1,
                1,
                1,
                DeadLetter.Kind.POISON,
                List.of("billing"),
                "",
                1,
                "",
                Map.of(),
                new byte[1],
                1,
                now,
                now,
                now,
                List.of(),
                DeadLetter.Resent.NEVER);

        new DirectResend(router).sendToListeners(letter, "billing", List.of());

        assertThat(served).containsExactlyInAnyOrder("", "workers");
    }
}
