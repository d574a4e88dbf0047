package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.Partitions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Requests for streams that are moving from or to this group. They wait, in order, until the stream is served here or
/// the meta group names another group. Confined to the group loop.
final class MovingRequests {
    private static final int WAITING_MAX = 65_536;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// Clients give up after 5 s.
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(4500);

    private record Waiting(String stream, GroupRequest request, long sinceTicks) {}

    private final GroupScope group;
    private final Partitions partitions;
    private final StreamLocator locator;
    private final Consumer<GroupRequest> serve;
    private List<Waiting> waiting = new ArrayList<>();
    private boolean scheduled;

    MovingRequests(GroupScope group, Partitions partitions, StreamLocator locator, Consumer<GroupRequest> serve) {
        this.group = group;
        this.partitions = partitions;
        this.locator = locator;
        this.serve = serve;
    }

    /// @return false if the stream is not moving
    boolean tryHold(String stream, GroupRequest request) {
        StreamRef ref = locator.stream(stream);
        if (ref == null || !partitions.isMoving(ref.id())) {
            return false;
        }
        if (waiting.size() < WAITING_MAX) {
            hold(new Waiting(stream, request, group.ticker()));
        }
        return true;
    }

    private void hold(Waiting request) {
        waiting.add(request);
        if (!scheduled) {
            scheduled = true;
            group.schedule(RETRY_NANOS, () -> {
                scheduled = false;
                retry();
            });
        }
    }

    void retry() {
        List<Waiting> all = waiting;
        waiting = new ArrayList<>();
        for (Waiting one : all) {
            StreamRef ref = locator.stream(one.stream);
            if (ref == null || !partitions.isMoving(ref.id())) {
                serve.accept(one.request);
            } else if (!ref.group().equals(group.group()) && !partitions.isArriving(ref.id())) {
                locator.forward(ref.group(), one.request);
            } else if (group.ticker() - one.sinceTicks < WAIT_NANOS) {
                hold(one);
            }
        }
    }

    void onLeaderLost() {
        waiting.forEach(one -> group.passOn(one.request));
        waiting.clear();
    }
}
