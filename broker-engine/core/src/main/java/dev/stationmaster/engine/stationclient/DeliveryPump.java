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

    /// What the leaders of all its queues may send to a client that has stopped reading, and the bounds for each.
    private static final int TRANSIT_BYTES_MAX = 16 << 20;

    private static final int QUEUE_TRANSIT_BYTES_MIN = 16 << 10;
    private static final int QUEUE_TRANSIT_BYTES_MAX = 1 << 20;

    private final Executor executor;
    private final Set<Member> subscribed = new LinkedHashSet<>();
    private final Set<PartitionPuller> idle = new LinkedHashSet<>();
    private final Set<PartitionPuller> waiting = new LinkedHashSet<>();
    private final Set<Member> withBacklog = new LinkedHashSet<>();
    private int fetches;
    private boolean isPaused;
    private boolean isScheduled;
    private boolean areWindowsStale;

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

    void onSubscribed(Member member) {
        subscribed.add(member);
    }

    void onUnsubscribed(Member member) {
        subscribed.remove(member);
    }

    int transitBytesMax() {
        return Math.clamp(
                TRANSIT_BYTES_MAX / Math.max(1, subscribed.size()), QUEUE_TRANSIT_BYTES_MIN, QUEUE_TRANSIT_BYTES_MAX);
    }

    /// A limit or a shared credit has changed, which the leaders of queues must learn.
    void onWindowsChanged() {
        areWindowsStale = true;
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
        if (areWindowsStale) {
            areWindowsStale = false;
            List.copyOf(subscribed).forEach(Member::onCreditChanged);
        }
        for (PartitionPuller puller : List.copyOf(idle)) {
            if (puller.tryRequest()) {
                idle.remove(puller);
            }
        }
    }
}
