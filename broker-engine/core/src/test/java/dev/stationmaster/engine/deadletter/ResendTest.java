package dev.stationmaster.engine.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.stationmaster.engine.deadletter.Resend.Outcome;
import dev.stationmaster.engine.delivery.FakeRouter;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataException.Kind;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.NewDeadLetter;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResendTest {
    private static final String SUBJECT = "$memphis_dls_orders.";

    private final DeadLetterStore letters = MetadataStores.inMemory().deadLetters();
    private final FakeRouter router = new FakeRouter();
    private final Resend resend = new Resend(letters, router);
    private boolean killed;
    private final Instant wish = Instant.now().minusSeconds(60);

    private long letter(long sequence, String group) {
        return letters.add(new NewDeadLetter(
                "orders",
                1,
                1,
                sequence,
                DeadLetter.Kind.POISON,
                group,
                "",
                1,
                "p",
                Map.of(),
                new byte[1],
                Instant.EPOCH,
                Instant.EPOCH));
    }

    @Test
    void eachLetterIsLookedAtWhenItsTurnComes() {
        long first = letter(1, "a");
        long second = letter(2, "b");
        router.subscribe(
                SUBJECT + "a", "", (subscription, message) -> letters.remove(DeadLetterChoice.ofIds(List.of(second))));
        assertThat(resend.resend(List.of(first, second), wish))
                .containsExactly(Map.entry(first, Outcome.SENT), Map.entry(second, Outcome.GONE));
        assertThat(router.take(SUBJECT + "b")).isEmpty();
    }

    @Test
    void whatCouldNotLeaveIsToldAndLeavesWithTheNextTry() {
        long broken = letter(1, "a");
        long sound = letter(2, "b");
        router.broken.add(SUBJECT + "a");
        assertThat(resend.resend(List.of(broken, sound), wish))
                .containsExactly(Map.entry(broken, Outcome.FAILED), Map.entry(sound, Outcome.SENT));
        router.broken.clear();
        assertThat(resend.resend(List.of(broken, sound), wish))
                .containsExactly(Map.entry(broken, Outcome.SENT), Map.entry(sound, Outcome.MARKED_BEFORE));
        assertThat(router.take(SUBJECT + "a")).hasSize(1);
        assertThat(router.take(SUBJECT + "b")).hasSize(1);
    }

    @Test
    void whoIsKilledOverALetterLeavesItToWhoIsAskedNext() {
        long id = letter(1, "a");
        router.broken.add(SUBJECT + "a");
        // Nothing that a node does after its kill gets to the metadata.
        DeadLetterStore ofKilled = (DeadLetterStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DeadLetterStore.class}, (proxy, method, arguments) -> {
                    if (killed) {
                        throw new MetadataException(Kind.UNAVAILABLE, "killed", new IllegalStateException());
                    }
                    killed = true;
                    return method.invoke(letters, arguments);
                });
        catchThrowable(() -> new Resend(ofKilled, router).resend(List.of(id), wish));
        router.broken.clear();
        assertThat(resend.resend(List.of(id), wish)).containsExactly(Map.entry(id, Outcome.SENT));
        assertThat(router.take(SUBJECT + "a")).hasSize(1);
    }
}
