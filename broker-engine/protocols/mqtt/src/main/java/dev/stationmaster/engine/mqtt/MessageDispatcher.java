package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.TopicListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Matches the messages of a session's groups, listeners and retained replays against its subscriptions, and passes
/// them on while the client has room. It buffers nothing: without room the sources wait. Confined to the event loop.
final class MessageDispatcher {
    /// Then other connections get their turn.
    private static final int MESSAGES_PER_TURN = 512;

    private final SessionScope scope;
    private final OutgoingPublishes outgoing;
    private final RetainedReplay retained;
    private final StatisticsFeed statistics;
    private final int receiveMaximum;

    /// Changed by [SessionSubscriptions].
    private final SubscriptionIndex subscriptions = new SubscriptionIndex();

    /// The listeners that may have messages, in rotation.
    private final ArrayDeque<Ready> ready = new ArrayDeque<>(1);

    private boolean isHeld;
    private boolean areMembersPaused;
    private boolean isScheduled;

    private record Ready(Station station, TopicListener listener) {}

    MessageDispatcher(SessionScope scope, Qos2State qos2, int receiveMaximum) {
        this.scope = scope;
        this.outgoing = new OutgoingPublishes(scope, qos2, receiveMaximum, this::wake);
        this.retained = new RetainedReplay(scope, this::wake);
        this.statistics = new StatisticsFeed(scope, this::wake);
        this.receiveMaximum = receiveMaximum;
    }

    OutgoingPublishes outgoing() {
        return outgoing;
    }

    RetainedReplay retained() {
        return retained;
    }

    StatisticsFeed statistics() {
        return statistics;
    }

    SubscriptionIndex subscriptions() {
        return subscriptions;
    }

    int receiveMaximum() {
        return receiveMaximum;
    }

    /// Holds everything back while the sources are ahead of the subscriptions.
    void setHeld(boolean held) {
        isHeld = held;
        wake();
    }

    void onAvailable(Station station, TopicListener listener) {
        ready.addLast(new Ready(station, listener));
        wake();
    }

    /// Members resume first, so that a busy listener cannot starve them.
    void wake() {
        updateMembers();
        if (!isScheduled && (!ready.isEmpty() || retained.isActive() || statistics.hasPending())) {
            isScheduled = true;
            scope.client().executor().execute(this::run);
        }
    }

    private void updateMembers() {
        boolean paused = isHeld || retained.isActive() || !outgoing.hasRoom();
        if (paused != areMembersPaused) {
            areMembersPaused = paused;
            scope.client().setDeliveriesPaused(paused);
        }
    }

    private void run() {
        isScheduled = false;
        for (int sent = 0; !isHeld && outgoing.hasRoom() && trySendNext(); sent++) {
            if (sent == MESSAGES_PER_TURN) {
                wake();
                return;
            }
        }
        updateMembers();
    }

    /// @return false if no source has anything for now
    private boolean trySendNext() {
        if (statistics.hasPending()) {
            StatisticsFeed.Update update = statistics.take();
            outgoing.trySend(update.message(), update.options(), null, null);
            return true;
        }
        RetainedReplay.Match match = retained.poll();
        if (match != null) {
            outgoing.trySend(match.message(), match.subscription().optionsFor(match.message(), true), null, null);
            return true;
        }
        Ready next = retained.isActive() ? null : ready.pollFirst();
        if (next == null) {
            return false;
        }
        Optional<StationMessage> stored = next.listener().poll();
        if (stored.isPresent()) {
            ready.addLast(next);
            dispatch(next.station(), stored.get(), null);
        }
        return true;
    }

    void onDelivery(SourcePlan.Source source, Delivery delivery, StationMessage stored) {
        if (source.isShared()) {
            dispatchShared(Objects.requireNonNull(source.share()), stored, delivery);
        } else if (!dispatch(source.station(), stored, delivery)) {
            delivery.ack();
        }
        updateMembers();
    }

    /// Sends one copy for all matching subscriptions, with the highest of their QoS.
    ///
    /// @return false if the message is not for this client
    private boolean dispatch(Station station, StationMessage stored, @Nullable Delivery delivery) {
        ApplicationMessage message =
                ApplicationMessage.of(stored, scope.writer().isV5());
        if (!isDeliverable(message.topic())) {
            return false;
        }
        int qos = -1;
        boolean retain = false;
        List<Integer> identifiers = List.of();
        for (MqttSubscription subscription : subscriptions.matching(message.topic())) {
            if (subscription.covers(station.id(), stored)
                    && !(subscription.noLocal() && stored.producer().equals(scope.name()))) {
                qos = Math.max(qos, Math.min(subscription.qos(), message.qos()));
                retain |= subscription.retainAsPublished() && message.retain();
                if (subscription.identifier() != 0) {
                    identifiers = identifiers.isEmpty() ? new ArrayList<>(2) : identifiers;
                    identifiers.add(subscription.identifier());
                }
            }
        }
        if (qos < 0) {
            return false;
        }
        MessagePosition position = delivery == null || stored.partition() == 0
                ? null
                : new MessagePosition(station.id(), station.name(), stored.partition(), stored.sequence());
        return outgoing.trySend(message, new PacketWriter.Options(qos, retain, identifiers), delivery, position);
    }

    private void dispatchShared(TopicFilter filter, StationMessage stored, Delivery delivery) {
        MqttSubscription subscription = subscriptions.get(filter.text());
        ApplicationMessage message =
                ApplicationMessage.of(stored, scope.writer().isV5());
        if (subscription == null) {
            delivery.retry();
        } else if (message.topic().startsWith("$") && filter.beginsWithWildcard()) {
            delivery.ack();
        } else if (!isDeliverable(message.topic())) {
            delivery.giveUp("its key is not a valid MQTT topic");
        } else if (!outgoing.trySend(
                message,
                subscription.optionsFor(message, subscription.retainAsPublished() && message.retain()),
                delivery,
                null)) {
            delivery.giveUp("it exceeds the maximum packet size of MQTT client " + scope.name());
        }
    }

    /// Other protocols can publish keys that would make an MQTT client disconnect.
    private static boolean isDeliverable(String topic) {
        return TopicNames.isName(topic) && MqttWire.isString(topic);
    }
}
