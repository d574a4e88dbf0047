package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.session.SessionReport;
import dev.stationmaster.engine.stationclient.Credit;
import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.Member;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationMessage;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A channel's membership in a queue's group: a consumer, or what `basic.get` polls with. Once stopped, it stays in
/// the group until the client has settled its messages. Confined to the event loop.
final class QueueMember implements Member.Handler {
    private final ConnectionScope scope;
    private final ChannelConsumers owner;
    private final Queue queue;
    private final long stationId;
    private final String consumerTag;
    private final Credit credit;
    private @Nullable Member member;
    private Runnable onStop = () -> {};
    private ConsumerArguments arguments = ConsumerArguments.NONE;
    private boolean isNoAck;
    private boolean isStopped;
    private long deliveredCount;

    /// @param consumerTag `""` for `basic.get`
    QueueMember(ConnectionScope scope, ChannelConsumers owner, Queue queue, String consumerTag, Credit credit) {
        this.scope = scope;
        this.owner = owner;
        this.queue = queue;
        this.stationId = currentStationId();
        this.consumerTag = consumerTag;
        this.credit = credit;
    }

    CompletableFuture<Void> join() {
        return scope.client().join(queue.station(), queue.group(), credit, this).thenAccept(joined -> {
            member = joined;
            scope.members().add(this);
        });
    }

    void setNoAck(boolean noAck) {
        isNoAck = noAck;
    }

    /// @param whenStopped runs once
    void start(ConsumerArguments consumerArguments, Runnable whenStopped) {
        arguments = consumerArguments;
        onStop = whenStopped;
        joined().start(arguments.priority());
    }

    /// How long a delivery may stay unacknowledged; -1 for no limit.
    long timeoutMillis() {
        return arguments.timeoutMillis() >= 0
                ? arguments.timeoutMillis()
                : queue.settings().arguments().consumerTimeoutMillis();
    }

    void requeue(List<Delivery> deliveries) {
        joined().retryAll(deliveries);
    }

    /// @return whether there was a message
    CompletableFuture<Boolean> poll() {
        return joined().poll();
    }

    @Override
    public void onDelivery(Delivery delivery, StationMessage message) {
        if (isStopped) {
            delivery.release();
            return;
        }
        deliveredCount++;
        owner.deliver(this, delivery, message);
        if (isNoAck) {
            delivery.ack();
        }
    }

    @Override
    public void onGone(String reason) {
        owner.onGone(this);
    }

    /// Whether the queue's station was deleted, which a member without credit would not hear of.
    boolean isGone() {
        return currentStationId() != stationId;
    }

    private long currentStationId() {
        return scope.client().station(queue.station()).map(Station::id).orElse(0L);
    }

    void stop() {
        suspend();
        joined().stop();
    }

    /// Stops, but stays the single active consumer until it leaves.
    void suspend() {
        if (!isStopped) {
            isStopped = true;
            onStop.run();
            joined().suspend();
        }
    }

    boolean isFinished() {
        return isStopped && credit.held() == 0;
    }

    /// Returns its unsettled messages to the queue. Completes when the leaders have recorded all settlements.
    CompletableFuture<Void> leave() {
        suspend();
        scope.members().remove(this);
        return joined().leave();
    }

    private Member joined() {
        return Objects.requireNonNull(member, "The member has not joined yet");
    }

    Queue queue() {
        return queue;
    }

    String consumerTag() {
        return consumerTag;
    }

    Credit credit() {
        return credit;
    }

    boolean isNoAck() {
        return isNoAck;
    }

    boolean isConsumer() {
        return !consumerTag.isEmpty() && !isStopped;
    }

    SessionReport.Subscribed report() {
        return new SessionReport.Subscribed(queue.station(), queue.group(), consumerTag, deliveredCount, 0);
    }
}
