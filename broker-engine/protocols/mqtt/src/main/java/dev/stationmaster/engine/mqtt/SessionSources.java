package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.mqtt.SourcePlan.Source;
import dev.stationmaster.engine.stationclient.Credit;
import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.GroupSpec;
import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.Member;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.TopicAddress;
import dev.stationmaster.engine.stationclient.TopicListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a session's listeners and group memberships in line with a [SourcePlan]. A clean session listens; a
/// persistent one has a group of its own on each station. Confined to the event loop; one change at a time.
final class SessionSources {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSources.class);
    private static final Duration SESSION_ACK_WAIT = Duration.ofSeconds(10);

    /// How long a client may still acknowledge a shared subscription's messages after unsubscribing.
    private static final long LEAVE_DELAY_SECONDS = 5;

    private static final long DRAIN_POLL_MILLIS = 10;

    private final SessionScope scope;
    private final StationClient client;
    private final MessageDispatcher dispatcher;
    private final boolean isPersistent;
    private final Credit credit;
    private final Runnable onLost;
    private final BacklogBarrier barrier;
    private final Map<SourcePlan.Key, Open> open = new HashMap<>();

    /// The names, by ID, of the stations on which the session has, or is about to have, its own group.
    private final Map<Long, String> groupStations;

    private static final class Open {
        Source source;

        @Nullable
        TopicListener listener;

        @Nullable
        Member member;

        /// Counts what the member has handed over.
        final Credit credit;

        /// By partition: the highest sequence that the member has handed over.
        final Map<Integer, Long> delivered = new HashMap<>(0);

        /// By partition: what the default station had handed over when this source, which waited for it, started.
        Map<Integer, Long> olderThrough = Map.of();

        boolean isStarted;
        /// Whether the listener was still behind when its station was about to be deleted.
        boolean isIncomplete;

        Open(Source source, Credit credit) {
            this.source = source;
            this.credit = credit;
        }
    }

    /// @param onLost runs when a group was deleted under its member
    SessionSources(
            SessionScope scope,
            MessageDispatcher dispatcher,
            boolean isPersistent,
            Map<Long, String> groupStations,
            Runnable onLost) {
        this.scope = scope;
        this.client = scope.client();
        this.dispatcher = dispatcher;
        this.isPersistent = isPersistent;
        this.credit = client.newCredit(dispatcher.receiveMaximum());
        this.groupStations = new HashMap<>(groupStations);
        this.onLost = onLost;
        this.barrier = new BacklogBarrier(scope, this::hasReceived);
    }

    Map<Long, String> groupStations() {
        return groupStations;
    }

    SourcePlan plan() {
        boolean hasLostStation =
                groupStations.entrySet().stream().anyMatch(group -> isGone(group.getKey(), group.getValue()))
                        || open.values().stream()
                                .map(opened -> opened.source.station())
                                .anyMatch(station -> isGone(station.id(), station.name()));
        return SourcePlan.of(client, this::exists, dispatcher.subscriptions(), hasLostStation);
    }

    /// A new station of the same name has new groups.
    private boolean isGone(long stationId, String station) {
        return client.station(station).filter(now -> now.id() == stationId).isEmpty();
    }

    private boolean exists(SourcePlan.Key key) {
        return open.containsKey(key) || (key.sharedGroup().isEmpty() && groupStations.containsKey(key.stationId()));
    }

    /// Notes the groups that the plan will create, so that they can be recorded first and are never orphaned.
    void expectGroups(SourcePlan plan) {
        plan.sources().values().forEach(this::noteGroup);
    }

    private void noteGroup(Source source) {
        if (isPersistent && !source.isShared()) {
            groupStations.put(source.key().stationId(), source.station().name());
        }
    }

    /// @param isCatchUp whether the subscriptions are older than the new sources, which then start at the first message
    CompletableFuture<Void> apply(SourcePlan plan, boolean isCatchUp) {
        List<CompletableFuture<?>> changes = new ArrayList<>();
        for (SourcePlan.Key key : List.copyOf(open.keySet())) {
            if (!plan.sources().containsKey(key)) {
                Optional.ofNullable(open.remove(key)).ifPresent(this::close);
            }
        }
        Map.copyOf(groupStations).forEach((id, station) -> {
            if (!plan.sources().containsKey(new SourcePlan.Key(id, ""))) {
                changes.add(deleteGroup(id, station));
            }
        });
        for (Source source : plan.sources().values()) {
            Open present = open.get(source.key());
            if (present == null) {
                changes.add(unlessDeleted(source.station(), isCatchUp ? catchUp(source) : open(source, false, false)));
            } else if (!present.source.keys().equals(source.keys())) {
                changes.add(unlessDeleted(source.station(), update(present, source)));
            }
        }
        return CompletableFuture.allOf(changes.toArray(CompletableFuture<?>[]::new))
                .thenRun(barrier::run);
    }

    /// A request that fails because its station was deleted in the meantime leads to a new plan instead.
    CompletableFuture<Void> unlessDeleted(Station station, CompletableFuture<Void> request) {
        return request.exceptionallyCompose(failure -> {
            if (!isGone(station.id(), station.name())) {
                return CompletableFuture.failedFuture(failure);
            }
            onLost.run();
            return CompletableFuture.completedFuture(null);
        });
    }

    private CompletableFuture<Void> catchUp(Source source) {
        boolean fromStart = mustCatchUp(source);
        boolean isHeld = mustWait(source);
        if (!isPersistent || source.isShared() || !(isHeld || source.isDefault())) {
            return open(source, fromStart, isHeld);
        }
        return client.lastSequences(source.station().name()).thenCompose(last -> {
            dispatcher.onBacklogEnd(source.station().id(), last);
            return open(source, fromStart, isHeld);
        });
    }

    /// The members of a shared group do not check where their subscriptions start.
    private boolean mustCatchUp(Source source) {
        TopicFilter share = source.share();
        MqttSubscription shared =
                share == null ? null : dispatcher.subscriptions().get(share.text());
        return !exists(source.key())
                && (shared == null || shared.isOlderThan(source.station().id()));
    }

    private boolean mustWait(Source source) {
        return !source.isShared()
                && !source.isDefault()
                && dispatcher.subscriptions().hasOlderThan(source.station());
    }

    private Optional<Open> defaultSource() {
        return open.values().stream()
                .filter(opened -> opened.source.isDefault() && !opened.source.isShared())
                .findAny();
    }

    private CompletableFuture<Boolean> hasReceived(List<Long> sequences) {
        Open source = defaultSource().orElse(null);
        if (source == null || source.source.station().partitions() != sequences.size()) {
            return CompletableFuture.completedFuture(true);
        }
        if (source.listener != null) {
            return source.listener.hasReturned(sequences);
        }
        if (IntStream.range(0, sequences.size())
                .allMatch(i -> source.delivered.getOrDefault(i + 1, 0L) >= sequences.get(i))) {
            return CompletableFuture.completedFuture(true);
        }
        return client.admin()
                .describeGroup(TopicAddress.DEFAULT_STATION, scope.name())
                .thenApply(group -> group.isEmpty()
                        || (group.get().undelivered() == 0 && group.get().unacknowledged() <= source.credit.held()));
    }

    private CompletableFuture<Void> deleteGroup(long stationId, String station) {
        if (isGone(stationId, station)) {
            groupStations.remove(stationId);
            dispatcher.onStationDeleted(stationId);
            return CompletableFuture.completedFuture(null);
        }
        return client.onExecutor(scope.services().sessions().deleteGroup(station, scope.name()))
                .thenRun(() -> groupStations.remove(stationId));
    }

    /// Waits until the station can be deleted without a gap or a change of order, but not beyond the deadline. A
    /// persistent session is then disconnected, so that all of its backlog can be copied.
    ///
    /// @param last the station's last sequences
    CompletableFuture<Void> drain(long stationId, List<Long> last, long deadlineNanos) {
        Open own = open.get(new SourcePlan.Key(stationId, ""));
        if (own == null || scope.connection().isClosed()) {
            return CompletableFuture.completedFuture(null);
        }
        return isDrained(own, last).thenCompose(isDrained -> {
            if (!isDrained && System.nanoTime() - deadlineNanos < 0) {
                Executor later =
                        CompletableFuture.delayedExecutor(DRAIN_POLL_MILLIS, TimeUnit.MILLISECONDS, client.executor());
                return CompletableFuture.runAsync(() -> {}, later)
                        .thenCompose(_ -> drain(stationId, last, deadlineNanos));
            }
            own.isIncomplete = !isDrained;
            if (!isDrained && isPersistent) {
                disconnect("station " + own.source.station().name()
                        + " is being deleted; reconnect to receive its backlog");
            }
            return CompletableFuture.completedFuture(null);
        });
    }

    /// A source that has not started waits for older messages of the default station, which must come first. So
    /// must those that are unacknowledged, but the next connection would get them after the copies.
    private CompletableFuture<Boolean> isDrained(Open own, List<Long> last) {
        if (own.listener != null) {
            return own.isStarted ? own.listener.hasBuffered(last) : own.listener.hasReturned(last);
        }
        boolean hasOlderInFlight = dispatcher
                .outgoing()
                .hasInFlight(at -> at.station().equals(TopicAddress.DEFAULT_STATION)
                        && at.sequence() <= own.olderThrough.getOrDefault(at.partition(), 0L));
        return own.isStarted && !hasOlderInFlight
                ? Objects.requireNonNull(own.member).flush().thenCompose(_ -> canBeCopied(own, last))
                : hasBacklogOfAtMost(own, 0);
    }

    private CompletableFuture<Boolean> canBeCopied(Open own, List<Long> last) {
        return last.stream().mapToLong(Long::longValue).sum() <= MqttLimits.SESSION_SAVED_MESSAGES
                ? CompletableFuture.completedFuture(true)
                : hasBacklogOfAtMost(own, MqttLimits.SESSION_SAVED_MESSAGES);
    }

    private CompletableFuture<Boolean> hasBacklogOfAtMost(Open own, long messages) {
        return client.admin()
                .describeGroup(own.source.station().name(), scope.name())
                .thenApply(group -> group.isEmpty()
                        || group.get().undelivered() + group.get().unacknowledged() <= messages);
    }

    private void disconnect(String reason) {
        scope.connection().fail(new MqttException(ReasonCode.ADMINISTRATIVE_ACTION, reason));
    }

    private CompletableFuture<Void> open(Source source, boolean fromStart, boolean isHeld) {
        Open opened = new Open(source, credit.child(Credit.UNLIMITED));
        String station = source.station().name();
        if (!isPersistent && !source.isShared()) {
            List<KeyFilter> keys = List.copyOf(source.keys());
            Runnable onAvailable = () -> {
                if (opened.isStarted) {
                    dispatcher.onAvailable(source.station(), Objects.requireNonNull(opened.listener));
                }
            };
            return (fromStart
                            ? client.listenFromStart(station, keys, onAvailable)
                            : client.listen(station, keys, onAvailable))
                    .thenAccept(listener -> {
                        opened.listener = listener;
                        listener.onOvertaken(() -> onOvertaken(station));
                        onOpened(opened, isHeld);
                    });
        }
        GroupSpec group = groupOf(source, fromStart);
        return client.admin()
                .declareGroup(station, group)
                .thenCompose(_ -> {
                    noteGroup(source);
                    return source.isShared()
                            ? client.join(station, group.name(), opened.credit, handlerOf(opened))
                            : client.takeOver(station, group.name(), opened.credit, handlerOf(opened));
                })
                .thenAccept(member -> {
                    opened.member = member;
                    if (!source.isShared()) {
                        dispatcher.saved().track(source.station().id(), opened.delivered);
                    }
                    onOpened(opened, isHeld);
                });
    }

    /// A clean session has no group whose ledger would count the loss. With QoS 0 alone, a loss is expected.
    private void onOvertaken(String station) {
        if (dispatcher.subscriptions().all().stream().anyMatch(subscription -> subscription.qos() > 0)) {
            String reason = "station " + station + " removed messages before this client received them; read faster,"
                    + " or raise the station's retention";
            LOG.warn("Disconnecting MQTT client {}: {}", scope.name(), reason);
            scope.connection().fail(new MqttException(ReasonCode.QUOTA_EXCEEDED, reason));
        }
    }

    private void onOpened(Open opened, boolean isHeld) {
        open.put(opened.source.key(), opened);
        if (isHeld) {
            barrier.hold(() -> {
                defaultSource().ifPresent(older -> opened.olderThrough = Map.copyOf(older.delivered));
                start(opened);
            });
        } else {
            start(opened);
        }
    }

    private void start(Open opened) {
        opened.isStarted = true;
        if (opened.member != null) {
            opened.member.start();
        } else {
            dispatcher.onAvailable(opened.source.station(), Objects.requireNonNull(opened.listener));
        }
    }

    private GroupSpec groupOf(Source source, boolean fromStart) {
        List<KeyFilter> keys = List.copyOf(source.keys());
        if (!source.isShared()) {
            return ownGroup(scope.name(), keys, fromStart);
        }
        return sharedGroup(source.key().sharedGroup(), keys, fromStart);
    }

    static GroupSpec ownGroup(String session, List<KeyFilter> keys, boolean fromStart) {
        return new GroupSpec(session, keys, !fromStart, SESSION_ACK_WAIT, -1, true);
    }

    /// A group of the whole station starts like one of the SDKs, at the first message.
    static GroupSpec sharedGroup(String name, List<KeyFilter> keys, boolean fromStart) {
        GroupSpec usual = GroupSpec.of(name);
        GroupSpec group = new GroupSpec(
                usual.name(), keys, !fromStart && !keys.isEmpty(), usual.ackWait(), usual.deliveriesMax(), true);
        return group.asTransient();
    }

    private Member.Handler handlerOf(Open opened) {
        return new Member.Handler() {
            @Override
            public void onDelivery(Delivery delivery, StationMessage message) {
                dispatcher.onDelivery(opened.source, delivery, message);
                opened.delivered.merge(message.partition(), message.sequence(), Math::max);
            }

            @Override
            public void onGone(String reason) {
                if (open.remove(opened.source.key(), opened)) {
                    onLost.run();
                }
            }
        };
    }

    private CompletableFuture<Void> update(Open present, Source source) {
        if (present.listener == null) {
            return client.admin()
                    .declareGroup(source.station().name(), groupOf(source, false))
                    .thenRun(() -> present.source = source);
        }
        present.listener.setFilters(List.copyOf(source.keys()));
        present.source = source;
        return CompletableFuture.completedFuture(null);
    }

    private void close(Open closed) {
        Station station = closed.source.station();
        if (closed.listener != null && !isGone(station.id(), station.name())) {
            closed.listener.close();
        } else if (closed.listener != null && closed.isIncomplete) {
            disconnect("station " + station.name() + " was deleted with messages that this client had not received");
        } else if (closed.listener != null) {
            dispatcher.finish(station, closed.listener);
        }
        Member member = closed.member;
        if (member != null && closed.source.isShared() && closed.credit.held() > 0) {
            member.stop();
            scope.loop().schedule(member::leave, LEAVE_DELAY_SECONDS, TimeUnit.SECONDS);
        } else if (member != null) {
            member.leave();
        }
    }
}
