package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.ClientLookup;
import dev.stationmaster.engine.contract.MemberEvidence;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.jsapi.AckSubject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Attributes the failed deliveries of one consumer to its members. A delivery that succeeds costs a few counters.
/// Nothing is replicated. Confined to the group loop.
final class MemberFaults {
    private static final long MILLI = 1_000_000;
    private static final int EXPIRED_MAX = 1_024;

    /// A late ack is awaited this long, if the room is needed.
    private static final long EXPIRED_KEPT_NANOS = MemberEvidence.EPISODE_GAP.toNanos();

    /// A negative ack with a longer delay is a planned retry.
    private static final long PROMPT_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final GroupScope context;
    private final DeliveryState state;
    private final MessageLoops loops;

    /// Stands for the subscribers of a push consumer, whose deliveries have no reader.
    private final Conduct subscribers = new Conduct();

    /// By sequence, the oldest first.
    private final LinkedHashMap<Long, Expired> expired = new LinkedHashMap<>(0);

    /// The deliveries of a message whose ack wait has expired.
    ///
    /// @param first the number of the earliest of them, and `last` of the latest
    /// @param repeatedThrough the latest of them that another delivery has followed
    private record Expired(int first, long firstSentTicks, int last, long lastSentTicks, int repeatedThrough) {}

    MemberFaults(GroupScope context, DeliveryState state) {
        this.context = context;
        this.state = state;
        this.loops = new MessageLoops(sequence -> state.entry(sequence) != null);
    }

    void onDelivered(long sequence, int deliveries, @Nullable Reader reader, long nowTicks) {
        conductOf(reader).onDelivered(deliveries, nowTicks);
        if (deliveries > 1) {
            expired.computeIfPresent(
                    sequence,
                    (_, known) -> new Expired(
                            known.first, known.firstSentTicks, known.last, known.lastSentTicks, known.last));
        }
    }

    /// The ack wait of a delivery by this leader has expired.
    void onTimedOut(long sequence, DeliveryState.Entry entry, long nowTicks) {
        conductOf(entry.reader).onTimedOut(entry.sentTicks, nowTicks);
        follow(sequence, entry, entry.reader, MessageLoops.Failure.TIMED_OUT, nowTicks);
        Expired known = expired.get(sequence);
        if (known != null) {
            expired.put(
                    sequence,
                    new Expired(
                            known.first,
                            known.firstSentTicks,
                            entry.deliveries,
                            entry.sentTicks,
                            known.repeatedThrough));
            return;
        }
        if (expired.size() >= EXPIRED_MAX
                && nowTicks - expired.firstEntry().getValue().lastSentTicks > EXPIRED_KEPT_NANOS) {
            expired.pollFirstEntry();
        }
        if (expired.size() < EXPIRED_MAX) {
            expired.put(sequence, new Expired(entry.deliveries, entry.sentTicks, entry.deliveries, entry.sentTicks, 0));
        }
    }

    /// A message counts as acknowledged late only once.
    ///
    /// @param entry null if the message is settled already
    /// @return the time since the acknowledged delivery; -1 if it is unknown
    long onAck(AckSubject ack, DeliveryState.@Nullable Entry entry, Reader reader, long nowTicks) {
        long sinceReply = Reader.nanosSince(reader.conduct().lastReplyTicks(), nowTicks);
        onReply(reader, nowTicks);
        Expired known = expired.isEmpty() ? null : expired.get(ack.sequence());
        if (known == null || ack.deliveries() < known.first || ack.deliveries() > known.last) {
            return entry == null ? -1 : nowTicks - entry.sentTicks;
        }
        long taken = nowTicks - (ack.deliveries() == known.first ? known.firstSentTicks : known.lastSentTicks);
        if (ack.deliveries() <= known.repeatedThrough) {
            expired.remove(ack.sequence());
            reader.conduct().onLateAck(nowMillis(), taken / MILLI, sinceReply < taken / 2);
        } else if (known.repeatedThrough == 0) {
            expired.remove(ack.sequence());
        }
        return taken;
    }

    void onRejected(DeliveryState.Entry entry, Reader reader, long nowTicks) {
        onReply(reader, nowTicks);
        reader.conduct().onRejected(nowMillis(), (nowTicks - entry.sentTicks) / MILLI, entry.deliveries);
    }

    /// Call it before the negative ack takes effect.
    ///
    /// @param delayNanos 0 for the consumer's retry backoff
    /// @param isDeparture whether the reader's node returns the message because the client has left
    void onNak(long sequence, Reader reader, long delayNanos, boolean isDeparture, long nowTicks) {
        DeliveryState.Entry entry = state.entry(sequence);
        if (entry == null || !state.isHeld(sequence, entry)) {
            return;
        }
        if (isDeparture) {
            reader.conduct().onDeparted();
            follow(sequence, entry, reader, MessageLoops.Failure.DEPARTED, nowTicks);
        } else if (state.isLast(entry)) {
            onRejected(entry, reader, nowTicks);
        } else {
            onReply(reader, nowTicks);
            if ((delayNanos > 0 ? delayNanos : state.policy().backoffNanos(entry.deliveries)) < PROMPT_RETRY_NANOS) {
                follow(sequence, entry, reader, MessageLoops.Failure.RETURNED, nowTicks);
            }
        }
    }

    void onProgress(DeliveryState.@Nullable Entry entry, Reader reader, long nowTicks) {
        if (entry != null && !reader.isProxied()) {
            entry.hasProgress = true;
            reader.conduct().onProgress(nowTicks);
            subscribers.onProgress(nowTicks);
        }
    }

    private void onReply(Reader reader, long nowTicks) {
        reader.conduct().onReply(nowTicks);
        subscribers.onReply(nowTicks);
    }

    private void follow(
            long sequence,
            DeliveryState.Entry entry,
            @Nullable Reader reader,
            MessageLoops.Failure failure,
            long nowTicks) {
        long nowMillis = nowMillis();
        loops.add(sequence, refOf(reader), failure, nowMillis - (nowTicks - entry.sentTicks) / MILLI, nowMillis);
    }

    /// @param reader null for the subscribers of a push consumer
    Conduct conductOf(@Nullable Reader reader) {
        return reader == null ? subscribers : reader.conduct();
    }

    static ClientLookup.Ref refOf(@Nullable Reader reader) {
        return reader == null
                ? ClientLookup.Ref.SUBSCRIBERS
                : new ClientLookup.Ref(reader.client().node(), reader.client().clientId());
    }

    List<MemberEvidence.Loop> loops(long nowMillis) {
        return loops.report(nowMillis);
    }

    private long nowMillis() {
        return context.leaderTimeNanos() / MILLI;
    }
}
