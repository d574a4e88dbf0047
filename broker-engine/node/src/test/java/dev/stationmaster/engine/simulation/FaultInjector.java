package dev.stationmaster.engine.simulation;

import java.util.ArrayList;
import java.util.List;

/// Injects random, overlapping faults. Each run enables a random subset of them, so that frequent ones do not always
/// mask the others.
final class FaultInjector {
    private static final List<String> DAMAGED_FILES = List.of(".seg", ".seg", ".seg", ".seg", ".ids", "checkpoint");

    private final Simulation simulation;
    private final Timeline timeline;
    private final List<Runnable> enabled = new ArrayList<>();

    /// Only a minority of the disks ever flips bits, so every message keeps an intact copy.
    private final List<SimulatedBroker> badDisks = new ArrayList<>();

    private boolean suspended;

    FaultInjector(Simulation simulation) {
        this.simulation = simulation;
        this.timeline = simulation.timeline;
        List<Runnable> all = List.of(
                this::changeNetworkQuality,
                this::partition,
                this::changeLeader,
                this::pause,
                this::crash,
                this::crashBetweenWrites,
                this::cutPowerEverywhere,
                this::jumpWallClock,
                this::suspendEverywhere,
                this::compactLog);
        all.stream().filter(_ -> !timeline.oneIn(3)).forEach(enabled::add);
        enabled.add(this::crashBetweenWrites);
        enabled.add(this::partition);
        if (timeline.oneIn(2)) {
            enabled.add(this::flipBits);
            enabled.add(this::flipBits);
        }
        if (simulation.scenario != Scenario.PLAIN && timeline.oneIn(3)) {
            // Other faults would keep the next leader from getting ahead of the frozen one.
            enabled.clear();
            enabled.add(this::maybeFreezeLeader);
        }
    }

    /// Injects faults until [Simulation#hasFaults] ends.
    void start() {
        if (simulation.hasFaults()) {
            timeline.after(timeline.millis(0, 800), this::start);
            timeline.oneOf(simulation.brokers).ifUp(BrokerProcess::requestCheckpoint);
            timeline.oneOf(enabled).run();
        }
    }

    void heal() {
        simulation.network.healPartitions();
        simulation.network.setFaultRate(0);
        simulation.brokers.forEach(broker -> broker.crashBeforeWrite(0));
    }

    /// The leader half of the time.
    private SimulatedBroker victim() {
        return timeline.oneIn(2) ? simulation.lastElected() : timeline.oneOf(simulation.brokers);
    }

    private void changeNetworkQuality() {
        int rate = timeline.oneOf(List.of(0, 10, 40, 150));
        timeline.note(0, "the network loses and delays " + rate + " of 1,000 messages");
        simulation.network.setFaultRate(rate);
    }

    private void partition() {
        List<SimulatedBroker> side = List.of(victim(), timeline.oneIn(3) ? victim() : simulation.lastElected());
        boolean outbound = !timeline.oneIn(4);
        boolean inbound = !outbound || !timeline.oneIn(4);
        for (SimulatedBroker inside : timeline.oneIn(2) ? side : side.subList(0, 1)) {
            timeline.note(inside.node, "is cut off" + (inbound ? " inbound" : "") + (outbound ? " outbound" : ""));
            for (SimulatedBroker other : simulation.brokers) {
                if (!other.equals(inside) && !timeline.oneIn(10)) {
                    block(inside, other, outbound);
                    block(other, inside, inbound);
                }
            }
        }
        timeline.after(timeline.millis(200, timeline.oneIn(4) ? 6000 : 2000), () -> {
            timeline.note(0, "partitions heal");
            simulation.network.healPartitions();
        });
    }

    private void block(SimulatedBroker from, SimulatedBroker to, boolean wanted) {
        if (wanted) {
            simulation.network.block(from.node, to.node);
        }
    }

    private void changeLeader() {
        if (timeline.oneIn(2)) {
            simulation.lastElected().ifUp(process -> process.log().transferLeadership(0, 0));
        } else {
            timeline.oneOf(simulation.brokers).ifUp(process -> process.log().campaign());
        }
    }

    private void pause() {
        pause(victim(), 50, 2000);
    }

    /// For so long that the next leader delivers the messages again, and then their successors.
    private void maybeFreezeLeader() {
        if (timeline.oneIn(3)) {
            pause(simulation.lastElected(), 1000, 4000);
        }
    }

    private void pause(SimulatedBroker broker, int millisMin, int millisMax) {
        broker.ifUp(process -> {
            long nanos = timeline.millis(millisMin, millisMax);
            timeline.count(FaultKind.PROCESS_PAUSED);
            timeline.note(process.node(), "pauses for " + nanos / Timeline.MILLISECOND + " ms");
            process.pause(nanos);
        });
    }

    private void crash() {
        victim().crash(timeline.oneIn(2));
    }

    /// Also hits a broker that is down, which then crashes while it restarts.
    private void crashBetweenWrites() {
        SimulatedBroker broker = victim();
        broker.ifUp(BrokerProcess::requestCheckpoint);
        broker.crashBeforeWrite(1 + timeline.random.nextInt(50));
    }

    private void cutPowerEverywhere() {
        if (timeline.oneIn(2)) {
            simulation.brokers.forEach(broker -> broker.crash(true));
        }
    }

    private void jumpWallClock() {
        SimulatedBroker broker = victim();
        long nanos = timeline.millis(-5000, 5000);
        timeline.count(FaultKind.CLOCK_JUMP);
        timeline.note(broker.node, "wall clock jumps by " + nanos / Timeline.MILLISECOND + " ms");
        broker.shiftClocks(0, nanos);
    }

    /// A minute passes at once, which also brings periodic checkpoints and log retention into a short run.
    private void suspendEverywhere() {
        if (!suspended) {
            suspended = true;
            timeline.count(FaultKind.CLOCK_JUMP);
            timeline.note(0, "all machines resume after 65 s");
            simulation.brokers.forEach(broker -> broker.shiftClocks(65 * Timeline.SECOND, 65 * Timeline.SECOND));
        }
    }

    /// What a node does that is short of space: it drops its log whether or not followers still need it.
    private void compactLog() {
        simulation.brokers.forEach(
                broker -> broker.ifUp(process -> process.log().forgetUpTo(process.checkpointIndex())));
    }

    private void flipBits() {
        SimulatedBroker broker = victim();
        if (!badDisks.contains(broker) && badDisks.size() < simulation.brokers.size() / 2) {
            badDisks.add(broker);
        }
        broker = badDisks.contains(broker) ? broker : timeline.oneOf(badDisks);
        boolean flipped = false;
        for (int left = 1 + timeline.random.nextInt(3); left > 0; left--) {
            flipped |= broker.flipBit(timeline.oneOf(DAMAGED_FILES));
        }
        if (flipped && timeline.oneIn(2)) {
            // A running process has the newest part of each file in memory.
            broker.crash(false);
        }
    }
}
