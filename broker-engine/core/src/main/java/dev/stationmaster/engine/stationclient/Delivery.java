package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.Disposition;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A message that a [Member] holds until one of its methods settles it; later calls do nothing. It does not retain
/// the payload. Confined to the client's executor.
public final class Delivery {
    private final Member member;
    private final int partition;
    private final long sequence;
    private final int count;

    /// Changes if a new leader delivers the message again while it is held. `""` for a resent dead letter.
    String ackSubject;

    /// Only a resent dead letter, which is in no stream.
    final @Nullable StationMessage resent;

    long renewedNanos;

    Delivery(Member member, StationMessage message, String ackSubject, int count) {
        this.member = member;
        this.partition = message.partition();
        this.sequence = message.sequence();
        this.count = count;
        this.ackSubject = ackSubject;
        this.resent = ackSubject.isEmpty() ? message : null;
        this.renewedNanos = System.nanoTime();
    }

    /// 1 for the first delivery to the group.
    public int count() {
        return count;
    }

    /// Whether the group will not get the message again after a [#retry].
    public boolean isLast() {
        return resent != null || (member.deliveriesMax() > 0 && count >= member.deliveriesMax());
    }

    /// How many of the partition's messages were still undelivered.
    public long remaining() {
        return ackSubject.isEmpty() ? 0 : AckSubject.pendingOf(ackSubject);
    }

    long consumerSequence() {
        return ackSubject.isEmpty() ? 0 : AckSubject.consumerSequenceOf(ackSubject);
    }

    int partition() {
        return partition;
    }

    long sequence() {
        return sequence;
    }

    /// The ack is lost if the leader fails before recording it; the message is then delivered again.
    public void ack() {
        member.settle(this, Settlement.ACK, Settlement.ACK.payload(""));
    }

    /// As [#ack], for a message that was passed to a dead-letter exchange instead of being processed.
    public void ackForwarded() {
        ackAs(Disposition.FORWARDED);
    }

    void ackAs(Disposition disposition) {
        member.settle(
                this, Settlement.ACK, member.recordsDispositions() ? Settlement.ackPayload(disposition) : new byte[0]);
    }

    /// Has it delivered again, or after its last delivery made a dead letter. A resent dead letter stays one.
    public void retry() {
        retryAfter(Duration.ZERO);
    }

    /// As [#retry], but not before the delay has passed. With zero, the group's retry backoff applies.
    public void retryAfter(Duration delay) {
        member.settle(this, Settlement.RETRY, Settlement.retryPayload(delay));
    }

    /// As [#retryAfter]; completes like [#settleConfirmed].
    public CompletableFuture<Void> retryConfirmed(Duration delay) {
        return member.settleConfirmed(this, Settlement.RETRY, Settlement.retryPayload(delay));
    }

    /// As [#retry] for deliveries of one client. A queue takes its own back together, before it delivers any again.
    public static void retryAll(List<Delivery> deliveries) {
        deliveries.stream()
                .collect(Collectors.groupingBy(each -> each.member.queueKey(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(ofQueue -> ofQueue.getFirst().member.retryAll(ofQueue));
    }

    Member member() {
        return member;
    }

    /// Returns a message that was never processed. Unlike [#retry], this does not use up a delivery.
    public void release() {
        member.release(this);
    }

    /// Makes it a dead letter, if the station keeps those.
    public void giveUp(String reason) {
        member.settle(this, Settlement.GIVE_UP, Settlement.GIVE_UP.payload(reason));
    }

    /// Settles it, and completes when a quorum has recorded that. Fails with `UNAVAILABLE` if no leader confirms it.
    /// For a resent dead letter it completes at once.
    ///
    /// @param reason for [Settlement#GIVE_UP]
    public CompletableFuture<Void> settleConfirmed(Settlement settlement, String reason) {
        return member.settleConfirmed(this, settlement, settlement.payload(reason));
    }

    /// Reads the message again; empty if it has left the station.
    public CompletableFuture<Optional<StationMessage>> reread() {
        return resent == null ? member.reread(this) : CompletableFuture.completedFuture(Optional.of(resent));
    }
}
