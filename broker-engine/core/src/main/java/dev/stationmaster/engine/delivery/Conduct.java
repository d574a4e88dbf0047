package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.MemberCounts;
import dev.stationmaster.engine.contract.MemberEvidence;
import org.jspecify.annotations.Nullable;

/// How one [Reader] answers its deliveries. A reply is an ack, a negative ack or a rejection. Ticks are 0 for never.
/// Confined to the group loop.
public final class Conduct {
    private long replies;
    private long lastReplyTicks;
    private long lastProgressTicks;
    private long lastDeliveryTicks;

    // Since the last reply.
    private long timeouts;
    private long firstTimedOutSentTicks;
    private long lastTimeoutTicks;

    private long lateAcks;
    private long repeatedDeliveries;
    private long rejections;
    private long departures;
    private boolean hasDeparted;
    private @Nullable Episode lateEpisode;
    private @Nullable Episode rejectionEpisode;

    /// @param repliesBefore the reader's, before the first occurrence
    private record Episode(
            long count,
            long queued,
            long retried,
            long repliesBefore,
            long firstMillis,
            long lastMillis,
            long longestMillis) {
        boolean isOver(long nowMillis) {
            return nowMillis - lastMillis > MemberEvidence.EPISODE_GAP.toMillis();
        }
    }

    void onDelivered(int deliveries, long nowTicks) {
        lastDeliveryTicks = nowTicks;
        hasDeparted = false;
        repeatedDeliveries += deliveries > 1 ? 1 : 0;
    }

    void onReply(long nowTicks) {
        replies++;
        lastReplyTicks = nowTicks;
        timeouts = 0;
    }

    void onProgress(long nowTicks) {
        lastProgressTicks = nowTicks;
    }

    void onTimedOut(long sentTicks, long nowTicks) {
        firstTimedOutSentTicks = timeouts++ == 0 ? sentTicks : Math.min(firstTimedOutSentTicks, sentTicks);
        lastTimeoutTicks = nowTicks;
    }

    /// Called for each message that it held.
    void onDeparted() {
        departures += hasDeparted ? 0 : 1;
        hasDeparted = true;
    }

    /// Follows [#onReply].
    ///
    /// @param wasQueued whether it spent most of that time on other messages
    void onLateAck(long nowMillis, long takenMillis, boolean wasQueued) {
        lateAcks++;
        lateEpisode = extended(lateEpisode, nowMillis, takenMillis, wasQueued ? 1 : 0, 0);
    }

    /// Follows [#onReply].
    void onRejected(long nowMillis, long takenMillis, int deliveries) {
        rejections++;
        rejectionEpisode = extended(rejectionEpisode, nowMillis, takenMillis, 0, deliveries > 1 ? 1 : 0);
    }

    private Episode extended(@Nullable Episode episode, long nowMillis, long takenMillis, int queued, int retried) {
        return episode == null || episode.isOver(nowMillis)
                ? new Episode(1, queued, retried, replies - 1, nowMillis, nowMillis, takenMillis)
                : new Episode(
                        episode.count + 1,
                        episode.queued + queued,
                        episode.retried + retried,
                        episode.repliesBefore,
                        episode.firstMillis,
                        nowMillis,
                        Math.max(episode.longestMillis, takenMillis));
    }

    MemberEvidence.@Nullable Episode lateAcks(long nowMillis) {
        return report(lateEpisode, nowMillis);
    }

    MemberEvidence.@Nullable Episode rejections(long nowMillis) {
        return report(rejectionEpisode, nowMillis);
    }

    private MemberEvidence.@Nullable Episode report(@Nullable Episode episode, long nowMillis) {
        return episode == null || episode.isOver(nowMillis)
                ? null
                : new MemberEvidence.Episode(
                        episode.count,
                        episode.queued,
                        episode.retried,
                        replies - episode.repliesBefore,
                        episode.firstMillis,
                        episode.lastMillis,
                        episode.longestMillis);
    }

    /// How long it has owed a reply without sending one, or reporting progress.
    ///
    /// @param oldestHeldTicks when the oldest message that it holds was delivered; `nowTicks` for none
    long silenceNanos(long oldestHeldTicks, long nowTicks) {
        long nanos = nowTicks - (timeouts > 0 ? Math.min(oldestHeldTicks, firstTimedOutSentTicks) : oldestHeldTicks);
        return Math.min(
                nanos,
                Math.min(Reader.nanosSince(lastReplyTicks, nowTicks), Reader.nanosSince(lastProgressTicks, nowTicks)));
    }

    /// Since its last reply; 0 once they have ceased.
    long recentTimeouts(long nowTicks) {
        return nowTicks - lastTimeoutTicks > MemberEvidence.EPISODE_GAP.toNanos() ? 0 : timeouts;
    }

    long replies() {
        return replies;
    }

    long lastReplyTicks() {
        return lastReplyTicks;
    }

    long lastProgressTicks() {
        return lastProgressTicks;
    }

    long lastDeliveryTicks() {
        return lastDeliveryTicks;
    }

    /// Whether the ack wait of a delivery has expired since its last reply.
    public boolean hasTimedOut() {
        return timeouts > 0;
    }

    /// The disconnections are only those that the client's node has reported, which it does not for NATS.
    public MemberCounts counts() {
        return new MemberCounts(lateAcks, repeatedDeliveries, rejections, departures);
    }
}
