package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// Sends this node's publishes to the group that serves their stream, in order also while the stream moves.
/// Thread-safe.
///
/// A moving stream refuses a publish, and then all later ones of this node. The refused ones and the new ones wait here
/// until none is in flight and the stream's group accepts `ResumePublishing`; then they are sent again in their first
/// order. A refusal is final, so nothing is stored twice.
public final class PublishRoutes {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// As long as a publish waits for a leader.
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long LANE_BYTES_MAX = 128L << 20;
    private static final int PUBLISH_HEAP_BYTES = 128;
    private static final int SWEEP_LANES_MIN = 1024;
    private static final Outcome MOVING = new Outcome.Refused(JetStreamErrors.STREAM_IS_MOVING);
    private static final Outcome GONE = new Outcome.Refused(JetStreamErrors.STREAM_NOT_FOUND);
    private static final Outcome FULL = new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);

    /// This node's origins.
    public interface Origins {
        void propose(GroupId group, PartitionCommand command, boolean lasting, OutcomeHandler handler);

        /// Publishers are slowed by what waits; negative when it leaves.
        void addWaitingBytes(long bytes);

        void schedule(long delayNanos, Runnable task);

        /// Monotonic.
        long nanos();

        static Origins of(NodeGroups groups) {
            return new Origins() {
                @Override
                public void propose(GroupId group, PartitionCommand command, boolean lasting, OutcomeHandler handler) {
                    groups.propose(group, command, lasting, handler);
                }

                @Override
                public void addWaitingBytes(long bytes) {
                    groups.addWaitingBytes(bytes);
                }

                @Override
                public void schedule(long delayNanos, Runnable task) {
                    CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS)
                            .execute(task);
                }

                @Override
                public long nanos() {
                    return System.nanoTime();
                }
            };
        }
    }

    private final Directory directory;
    private final Origins origins;
    private final Map<Long, Lane> lanes = new ConcurrentHashMap<>();
    private volatile int sweepAtLanes = SWEEP_LANES_MIN;

    public PublishRoutes(Directory directory, Origins origins) {
        this.directory = directory;
        this.origins = origins;
    }

    /// The handler is called once, on any thread.
    ///
    /// @param lasting whether the message must outlive a power cut
    public void publish(StreamRef stream, PartitionCommand append, boolean lasting, OutcomeHandler handler) {
        Lane lane = lanes.get(stream.id());
        if (lane == null) {
            maybeSweep();
            lane = lanes.computeIfAbsent(stream.id(), _ -> new Lane(stream));
        }
        if (!lane.tryPublish(stream.group(), append, lasting, handler)) {
            handler.onOutcome(FULL);
        }
    }

    private void maybeSweep() {
        if (lanes.size() >= sweepAtLanes) {
            lanes.keySet().removeIf(streamId -> directory.stream(streamId) == null);
            sweepAtLanes = Math.max(SWEEP_LANES_MIN, 2 * lanes.size());
        }
    }

    private static final class Publish implements OutcomeHandler {
        final Lane lane;
        final long number;
        final PartitionCommand append;
        final boolean lasting;
        final OutcomeHandler handler;

        /// Set when it first has to wait; 0 before.
        long heldTicks;

        Publish(Lane lane, long number, PartitionCommand append, boolean lasting, OutcomeHandler handler) {
            this.lane = lane;
            this.number = number;
            this.append = append;
            this.lasting = lasting;
            this.handler = handler;
        }

        long bytes() {
            return switch (append) {
                case PartitionCommand.Append one ->
                    (long) PUBLISH_HEAP_BYTES + one.headers().length + one.payload().length;
                case PartitionCommand.AppendBatch batch ->
                    batch.messages().stream()
                            .mapToLong(message -> (long) PUBLISH_HEAP_BYTES + message.size())
                            .sum();
                default -> PUBLISH_HEAP_BYTES;
            };
        }

        @Override
        public void onOutcome(Outcome outcome) {
            if (MOVING.equals(outcome)) {
                lane.onRefused(this);
            } else {
                lane.inFlight.decrementAndGet();
                handler.onOutcome(outcome);
            }
        }
    }

    /// The publishes to one stream.
    private final class Lane {
        final AtomicInteger inFlight = new AtomicInteger();

        private final long streamId;
        private final TreeMap<Long, Publish> held = new TreeMap<>();
        private long heldBytes;
        private long nextNumber;

        /// Of all that are in flight.
        private GroupId group;

        private boolean retryScheduled;

        private boolean resuming;

        Lane(StreamRef stream) {
            this.streamId = stream.id();
            this.group = stream.group();
        }

        synchronized boolean tryPublish(
                GroupId target, PartitionCommand append, boolean lasting, OutcomeHandler handler) {
            if (heldBytes > LANE_BYTES_MAX) {
                return false;
            }
            Publish publish = new Publish(this, nextNumber++, append, lasting, handler);
            if (!held.isEmpty() || resuming || (!target.equals(group) && inFlight.get() > 0)) {
                hold(publish);
            } else {
                send(target, publish);
            }
            return true;
        }

        private void send(GroupId target, Publish publish) {
            group = target;
            origins.propose(target, publish.append, publish.lasting, publish);
            inFlight.incrementAndGet();
        }

        synchronized void onRefused(Publish publish) {
            hold(publish);
            inFlight.decrementAndGet();
        }

        private void hold(Publish publish) {
            if (publish.heldTicks == 0) {
                publish.heldTicks = origins.nanos();
            }
            held.put(publish.number, publish);
            count(publish.bytes());
            if (!retryScheduled) {
                retryScheduled = true;
                origins.schedule(RETRY_NANOS, this::retry);
            }
        }

        private void count(long bytes) {
            heldBytes += bytes;
            origins.addWaitingBytes(bytes);
        }

        private void retry() {
            StreamRef stream = directory.stream(streamId);
            takeExpired(stream == null ? 0 : WAIT_NANOS)
                    .forEach(publish -> publish.handler.onOutcome(stream == null ? GONE : MOVING));
            synchronized (this) {
                retryScheduled = !held.isEmpty();
                if (retryScheduled) {
                    origins.schedule(RETRY_NANOS, this::retry);
                    if (stream != null && !resuming && inFlight.get() == 0) {
                        origins.propose(
                                stream.group(),
                                new PartitionCommand.ResumePublishing(streamId),
                                true,
                                outcome -> onResumed(stream.group(), outcome));
                        resuming = true;
                    }
                }
            }
        }

        private synchronized List<Publish> takeExpired(long waitNanos) {
            long now = origins.nanos();
            List<Publish> expired = new ArrayList<>();
            while (!held.isEmpty() && now - held.firstEntry().getValue().heldTicks >= waitNanos) {
                expired.add(held.pollFirstEntry().getValue());
                count(-expired.getLast().bytes());
            }
            return expired;
        }

        private synchronized void onResumed(GroupId target, Outcome outcome) {
            resuming = false;
            if (outcome instanceof Outcome.Done) {
                count(-heldBytes);
                held.values().forEach(publish -> send(target, publish));
                held.clear();
            }
        }
    }
}
