package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.stationclient.Credit;
import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.GroupSpec;
import dev.stationmaster.engine.stationclient.Member;
import dev.stationmaster.engine.stationclient.Settlement;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StationSpec;
import dev.stationmaster.grpc.v1.ConsumeRequest;
import dev.stationmaster.grpc.v1.ConsumeResponse;
import dev.stationmaster.grpc.v1.Deliveries;
import dev.stationmaster.grpc.v1.Join;
import dev.stationmaster.grpc.v1.Joined;
import dev.stationmaster.grpc.v1.Settle;
import dev.stationmaster.grpc.v1.Settled;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A call of `Consume`: one member of a group.
final class ConsumeCall extends StationCall<ConsumeResponse> implements Member.Handler {
    static final int CREDIT_MAX = 1024;
    static final int REASON_BYTES_MAX = 1024;
    static final int RETRY_DELAY_MILLIS_MAX = Math.toIntExact(DeliveryPolicy.BACKOFF_MAX.toMillis());

    private static final int CREDIT_DEFAULT = 32;
    private static final long UNSETTLED_BYTES_MAX = 16L << 20;

    /// Of a response with several deliveries; far below the 4 MiB that clients accept by default.
    private static final int RESPONSE_BYTES_MAX = 128 * 1024;

    /// States follow in this order. The call can end in any of them.
    private enum State {
        AWAITING_JOIN,
        JOINING,
        CONSUMING,
        /// The client has half-closed; its settlements are being recorded.
        LEAVING,
        LEFT
    }

    private record Held(Delivery delivery, int bytes) {}

    /// By delivery ID, oldest first.
    private final SequencedMap<Long, Held> unsettled = new LinkedHashMap<>();

    private final Deliveries.Builder unsent = Deliveries.newBuilder();
    private State state = State.AWAITING_JOIN;
    private @Nullable Member member;
    private @Nullable Credit credit;
    private int requestedCredit;
    private long lastDeliveryId;
    private long unsettledBytes;
    private int unsentBytes;
    private boolean isFlushScheduled;
    private int pendingConfirmations;

    ConsumeCall(ServerCall<byte[], ConsumeResponse> call, GrpcLogin login) {
        super(call, login);
    }

    @Override
    void onRequest(byte[] bytes) {
        releaseRequest();
        ConsumeRequest request = RequestParser.parseConsume(bytes);
        if (request.hasJoin() != (state == State.AWAITING_JOIN)) {
            throw Statuses.invalid("join must be the first request of a call, and only the first");
        }
        switch (request.getRequestCase()) {
            case JOIN -> join(request.getJoin());
            case SET_CREDIT -> requestedCredit = checked(request.getSetCredit().getCredit());
            case SETTLE -> settle(request.getSettle());
            case REQUEST_NOT_SET ->
                throw Status.UNIMPLEMENTED
                        .withDescription("unknown request; expected join, set_credit or settle")
                        .asRuntimeException();
        }
        advance();
    }

    /// Requests are read even while the call is not ready: each response to one needs an earlier delivery.
    @Override
    void advance() {
        switch (state) {
            case AWAITING_JOIN -> {
                if (isHalfClosed()) {
                    throw Statuses.invalid("the call has no join request");
                }
                read();
            }
            case CONSUMING -> {
                if (isHalfClosed()) {
                    leave();
                } else {
                    updateCredit();
                    read();
                }
            }
            case LEFT -> {
                if (pendingConfirmations == 0) {
                    end(Status.OK);
                }
            }
            case JOINING, LEAVING -> {}
        }
    }

    private static int checked(int unsignedCredit) {
        if (Integer.toUnsignedLong(unsignedCredit) > CREDIT_MAX) {
            throw Statuses.exceeds("a credit of " + Integer.toUnsignedString(unsignedCredit), CREDIT_MAX);
        }
        return unsignedCredit;
    }

    private void join(Join join) {
        String station = join.getStation();
        String group = join.getGroup();
        Statuses.requireName("Station", station);
        Statuses.requireName("Group", group);
        requestedCredit = join.getCredit() == 0 ? CREDIT_DEFAULT : checked(join.getCredit());
        StationClient client = login.client();
        if (!client.mayRead(station)) {
            throw Statuses.denied(client.identity().user(), "read", station);
        }
        state = State.JOINING;
        Credit own = client.newCredit(0);
        credit = own;
        login.administer(
                this,
                () -> maybeCreate(station)
                        .thenCompose(_ -> client.admin().declareGroup(station, GroupSpec.of(group)))
                        .thenCompose(_ -> client.join(station, group, own, this))
                        .thenAccept(joined -> onJoined(joined, station, group)));
    }

    private CompletableFuture<Boolean> maybeCreate(String station) {
        StationClient client = login.client();
        return client.station(station).isEmpty() && client.mayWrite(station)
                ? client.admin().declareStation(station, StationSpec.AUTOMATIC)
                : CompletableFuture.completedFuture(false);
    }

    private void onJoined(Member joined, String station, String group) {
        if (isEnded()) {
            joined.leave();
            return;
        }
        member = joined;
        state = State.CONSUMING;
        login.onJoined(this, station, group);
        send(ConsumeResponse.newBuilder().setJoined(Joined.getDefaultInstance()).build());
        joined.start();
        advance();
    }

    /// The member shares its station client with other calls, so it is paused through its own credit.
    private void updateCredit() {
        int limit = isReady() && unsettledBytes < UNSETTLED_BYTES_MAX ? requestedCredit : 0;
        if (credit != null && credit.limit() != limit) {
            credit.setLimit(limit);
        }
    }

    @Override
    public void onDelivery(Delivery delivery, StationMessage message) {
        run(() -> deliver(delivery, message));
    }

    private void deliver(Delivery delivery, StationMessage message) {
        int bytes = message.size();
        if (unsentBytes + bytes > RESPONSE_BYTES_MAX) {
            flush();
        }
        long id = ++lastDeliveryId;
        unsettled.put(id, new Held(delivery, bytes));
        unsettledBytes += bytes;
        unsent.addDeliveries(GrpcMessages.toDelivery(id, delivery.count(), message));
        unsentBytes += bytes;
        login.row().onMessageSent(bytes);
        updateCredit();
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            login.client().executor().execute(() -> run(this::onFlushDue));
        }
    }

    private void onFlushDue() {
        isFlushScheduled = false;
        flush();
        updateCredit();
    }

    private void flush() {
        if (unsent.getDeliveriesCount() > 0) {
            send(ConsumeResponse.newBuilder().setDeliveries(unsent).build());
            unsent.clear();
            unsentBytes = 0;
        }
    }

    private void settle(Settle settle) {
        Settlement settlement = switch (settle.getAction()) {
            case ACTION_ACK -> Settlement.ACK;
            case ACTION_RETRY -> Settlement.RETRY;
            case ACTION_REJECT -> Settlement.GIVE_UP;
            case ACTION_UNSPECIFIED, UNRECOGNIZED ->
                throw Statuses.invalid(
                        "action " + settle.getActionValue() + " is not ACTION_ACK, ACTION_RETRY or ACTION_REJECT");
        };
        if (settle.getReasonBytes().size() > REASON_BYTES_MAX) {
            throw Statuses.exceeds("a reason of " + settle.getReasonBytes().size() + " bytes", REASON_BYTES_MAX);
        }
        Duration delay = retryDelay(settle);
        Delivery[] deliveries = take(settle);
        if (settle.getConfirm()) {
            settleConfirmed(settle, deliveries, settlement, delay);
            return;
        }
        for (Delivery delivery : deliveries) {
            switch (settlement) {
                case ACK -> delivery.ack();
                case RETRY -> delivery.retryAfter(delay);
                case GIVE_UP -> delivery.giveUp(settle.getReason());
            }
        }
    }

    private static Duration retryDelay(Settle settle) {
        long millis = Integer.toUnsignedLong(settle.getRetryDelayMillis());
        if (millis > 0 && settle.getAction() != Settle.Action.ACTION_RETRY) {
            throw Statuses.invalid("retry_delay_millis is only valid with ACTION_RETRY, not " + settle.getAction());
        }
        if (millis > RETRY_DELAY_MILLIS_MAX) {
            throw Statuses.exceeds("a retry delay of " + millis + " ms", RETRY_DELAY_MILLIS_MAX);
        }
        return Duration.ofMillis(millis);
    }

    /// All or none: after a refusal, the member returns them when it leaves.
    private Delivery[] take(Settle settle) {
        Delivery[] deliveries = new Delivery[settle.getDeliveryIdsCount()];
        if (deliveries.length == 0) {
            throw Statuses.invalid("settle has no delivery IDs");
        }
        for (int i = 0; i < deliveries.length; i++) {
            long id = settle.getDeliveryIds(i);
            Held held = unsettled.remove(id);
            if (held == null) {
                throw Statuses.invalid("delivery " + Long.toUnsignedString(id) + " is unknown or settled already");
            }
            unsettledBytes -= held.bytes();
            deliveries[i] = held.delivery();
        }
        return deliveries;
    }

    private void settleConfirmed(Settle settle, Delivery[] deliveries, Settlement settlement, Duration delay) {
        CompletableFuture<?>[] recorded = new CompletableFuture<?>[deliveries.length];
        for (int i = 0; i < deliveries.length; i++) {
            recorded[i] = settlement == Settlement.RETRY
                    ? deliveries[i].retryConfirmed(delay)
                    : deliveries[i].settleConfirmed(settlement, settle.getReason());
        }
        pendingConfirmations++;
        CompletableFuture.allOf(recorded)
                .whenCompleteAsync(
                        (_, _) -> run(() -> confirm(settle, recorded)),
                        login.client().executor());
    }

    private void confirm(Settle settle, CompletableFuture<?>[] recorded) {
        Settled.Builder settled = Settled.newBuilder();
        for (int i = 0; i < recorded.length; i++) {
            if (recorded[i].isCompletedExceptionally()) {
                settled.addUnconfirmedIds(settle.getDeliveryIds(i));
            } else {
                settled.addRecordedIds(settle.getDeliveryIds(i));
            }
        }
        pendingConfirmations--;
        send(ConsumeResponse.newBuilder().setSettled(settled).build());
        advance();
    }

    private void leave() {
        state = State.LEAVING;
        unsent.clear();
        if (member != null) {
            release(member, List.copyOf(unsettled.values()));
            member.leave()
                    .thenRunAsync(
                            () -> {
                                state = State.LEFT;
                                run(this::advance);
                            },
                            login.client().executor());
        }
    }

    @Override
    public void onGone(String reason) {
        end(Status.NOT_FOUND.withDescription(reason));
    }

    @Override
    void onEnded() {
        unsent.clear();
        // The oldest may have crashed the client, so it uses up an attempt.
        unsettled.pollFirstEntry();
        List<Held> prefetched = List.copyOf(unsettled.values());
        unsettled.clear();
        Member leaving = member;
        if (leaving != null) {
            // In a task: the member may be in the middle of handing over a delivery.
            login.client().executor().execute(() -> {
                release(leaving, prefetched);
                leaving.leave();
            });
        }
    }

    /// Returns messages without using up their attempts.
    private static void release(Member member, List<Held> messages) {
        member.suspend();
        messages.forEach(held -> held.delivery().release());
    }
}
