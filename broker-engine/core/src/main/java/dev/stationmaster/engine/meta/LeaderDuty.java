package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Something that one node does for all, again and again: the one that leads the meta group. Has a thread of its own
/// meanwhile, so that it may ask the metadata and wait for others. Thread-safe.
public final class LeaderDuty implements MetaMachine.Leading {
    private final String name;
    private final Duration first;
    private final Worker.Pause pause;
    private final Supplier<Runnable> duty;
    private @Nullable Worker worker;

    /// @param first pause before the first turn
    /// @param duty gives a turn's work, made anew each time that this node begins to lead
    public LeaderDuty(String name, Duration first, Duration pause, Supplier<Runnable> duty) {
        this(name, first, () -> Thread.sleep(pause), duty);
    }

    /// With pauses of varying length.
    public LeaderDuty(String name, Duration first, Worker.Pause pause, Supplier<Runnable> duty) {
        this.name = name;
        this.first = first;
        this.pause = pause;
        this.duty = duty;
    }

    @Override
    public synchronized void start() {
        stop();
        worker = Worker.paced(name, first, pause, duty.get()).start();
    }

    @Override
    public synchronized void stop() {
        Worker running = worker;
        if (running != null) {
            running.close();
            worker = null;
        }
    }

    /// The thread that does it; empty while another node leads.
    public synchronized Optional<Worker> worker() {
        return Optional.ofNullable(worker);
    }
}
