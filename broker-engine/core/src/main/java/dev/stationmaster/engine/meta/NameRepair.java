package dev.stationmaster.engine.meta;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finishes or undoes changes of names that a dead node left half done: at election and every ten seconds, on the meta
/// group's leader. Confined to the thread of its duty.
public final class NameRepair {
    private static final Logger log = LoggerFactory.getLogger(NameRepair.class);
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /// Younger ones are still being driven by the node that was asked.
    private static final long HALF_DONE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final Supplier<MetaMachine> machine;
    private final Supplier<NameChanges> changes;

    private NameRepair(Supplier<MetaMachine> machine, Supplier<NameChanges> changes) {
        this.machine = machine;
        this.changes = changes;
    }

    public static LeaderDuty duty(Supplier<MetaMachine> machine, Supplier<NameChanges> changes) {
        return new LeaderDuty(
                "name repair", Duration.ofSeconds(1), PAUSE, () -> new NameRepair(machine, changes)::look);
    }

    private void look() {
        machine.get().halfDone(HALF_DONE_AFTER_NANOS, found -> found.forEach(this::finish));
    }

    private void finish(MetaMachine.HalfDone half) {
        MetaState.Owner owner = half.owner();
        log.info(
                "Completing an interrupted operation on {} (state: {})",
                owner.name(),
                owner.update() == null ? owner.phase() : "partially updated");
        changes.get()
                .finish(owner)
                .thenAccept(result ->
                        log.info("{}: {}", owner.name(), result.getClass().getSimpleName()));
    }
}
