package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.mqtt.SourcePlan.Source;
import dev.stationmaster.engine.stationclient.Credit;
import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.GroupSpec;
import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.Member;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.TopicListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps a session's listeners and group memberships in line with a [SourcePlan]. A clean session listens; a
/// persistent one has a group of its own on each station. Confined to the event loop; one change at a time.
final class SessionSources {
    private static final Duration SESSION_ACK_WAIT = Duration.ofSeconds(10);

    /// How long a client may still acknowledge a shared subscription's messages after unsubscribing.
    private static final long LEAVE_DELAY_SECONDS = 5;

    private final SessionScope scope;
    private final StationClient client;
    private final MessageDispatcher dispatcher;
    private final boolean isPersistent;
    private final Credit credit;
    private final Runnable onLost;
    private final Map<SourcePlan.Key, Open> open = new HashMap<>();

    /// The names, by ID, of the stations on which the session has, or is about to have, its own group.
    private final Map<Long, String> groupStations;

    private static final class Open {
        Source source;

        @Nullable
        TopicListener listener;

        @Nullable
        Member member;

        Open(Source source) {
            this.source = source;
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
    }

    Map<Long, String> groupStations() {
        return groupStations;
    }

    SourcePlan plan(Collection<TopicFilter> filters) {
        return SourcePlan.of(client, this::exists, filters);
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
                changes.add(open(source, isCatchUp && !exists(source.key())));
            } else if (!present.source.keys().equals(source.keys())) {
                changes.add(update(present, source));
            }
        }
        return CompletableFuture.allOf(changes.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> deleteGroup(long stationId, String station) {
        // A new station of the same name has a new group.
        CompletableFuture<Void> deleted =
                client.station(station).filter(now -> now.id() == stationId).isPresent()
                        ? client.onExecutor(scope.services().sessions().deleteGroup(station, scope.name()))
                        : CompletableFuture.completedFuture(null);
        return deleted.thenRun(() -> groupStations.remove(stationId));
    }

    private CompletableFuture<Void> open(Source source, boolean fromStart) {
        Open opened = new Open(source);
        String station = source.station().name();
        if (!isPersistent && !source.isShared()) {
            List<KeyFilter> keys = List.copyOf(source.keys());
            Runnable onAvailable =
                    () -> dispatcher.onAvailable(source.station(), Objects.requireNonNull(opened.listener));
            return (fromStart
                            ? client.listenFromStart(station, keys, onAvailable)
                            : client.listen(station, keys, onAvailable))
                    .thenAccept(listener -> {
                        opened.listener = listener;
                        open.put(source.key(), opened);
                    });
        }
        GroupSpec group = groupOf(source, fromStart);
        return client.admin()
                .declareGroup(station, group)
                .thenCompose(_ -> {
                    noteGroup(source);
                    return source.isShared()
                            ? client.join(station, group.name(), credit, handlerOf(opened))
                            : client.takeOver(station, group.name(), credit, handlerOf(opened));
                })
                .thenAccept(member -> {
                    opened.member = member;
                    open.put(source.key(), opened);
                    member.start();
                });
    }

    private GroupSpec groupOf(Source source, boolean fromStart) {
        List<KeyFilter> keys = List.copyOf(source.keys());
        if (!source.isShared()) {
            return new GroupSpec(scope.name(), keys, !fromStart, SESSION_ACK_WAIT, -1, true);
        }
        // A group of the whole station starts like one of the SDKs, at the first message.
        GroupSpec usual = GroupSpec.of(source.key().sharedGroup());
        return new GroupSpec(
                usual.name(), keys, !fromStart && !keys.isEmpty(), usual.ackWait(), usual.deliveriesMax(), true);
    }

    private Member.Handler handlerOf(Open opened) {
        return new Member.Handler() {
            @Override
            public void onDelivery(Delivery delivery, StationMessage message) {
                dispatcher.onDelivery(opened.source, delivery, message);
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
        if (closed.listener != null) {
            closed.listener.close();
        }
        Member member = closed.member;
        if (member != null && closed.source.isShared() && credit.held() > 0) {
            member.stop();
            scope.loop().schedule(member::leave, LEAVE_DELAY_SECONDS, TimeUnit.SECONDS);
        } else if (member != null) {
            member.leave();
        }
    }
}
