package dev.stationmaster.engine.stationclient;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/// Lets the members of one client take turns at pulling and handing over. It limits the pulls in flight, which bounds
/// what can arrive for a client that has stopped reading. Confined to the client's executor.
final class DeliveryPump {
    private static final int WAITING_PULLS_MAX = 8;
    private static final int FETCHES_MAX = 8;

    private final Executor executor;
    private final Set<PartitionPuller> idle = new LinkedHashSet<>();
    private final Set<PartitionPuller> waiting = new LinkedHashSet<>();
    private final Set<Member> withBacklog = new LinkedHashSet<>();
    private int fetches;
    private boolean isPaused;
    private boolean isScheduled;

    DeliveryPump(Executor executor) {
        this.executor = executor;
    }

    void setPaused(boolean paused) {
        isPaused = paused;
        schedule();
    }

    boolean isPaused() {
        return isPaused;
    }

    void onIdle(PartitionPuller puller) {
        idle.add(puller);
        schedule();
    }

    void onBacklog(Member member) {
        withBacklog.add(member);
    }

    boolean tryStartWaiting(PartitionPuller puller) {
        return waiting.size() < WAITING_PULLS_MAX && waiting.add(puller);
    }

    void onWaitingEnded(PartitionPuller puller) {
        waiting.remove(puller);
    }

    boolean tryStartFetch() {
        if (fetches == FETCHES_MAX) {
            return false;
        }
        fetches++;
        return true;
    }

    void onFetchEnded() {
        fetches--;
        schedule();
    }

    /// Returns what waiting pulls have reserved, because a limit is lower or has more users.
    void cancelWaitingPulls() {
        waiting.forEach(PartitionPuller::cancel);
    }

    /// Runs once after the current task, so that the settlements of one read lead to one pull.
    void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            executor.execute(this::run);
        }
    }

    private void run() {
        isScheduled = false;
        for (Member member : List.copyOf(withBacklog)) {
            if (member.handOver()) {
                withBacklog.remove(member);
            }
        }
        for (PartitionPuller puller : List.copyOf(idle)) {
            if (puller.tryRequest()) {
                idle.remove(puller);
            }
        }
    }
}
