package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.session.SessionReport;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes a session's subscriptions, and follows the stations that come and go. Changes run one after the other.
/// Confined to the event loop.
final class SessionSubscriptions {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSubscriptions.class);
    private static final long RETRY_SECONDS = 1;

    private final SessionScope scope;
    private final StationClient client;
    private final MessageDispatcher dispatcher;
    private final SessionSources sources;
    private final Map<String, MqttSubscription> active;

    /// Null unless the session is persistent.
    private SessionRecords.@Nullable Revised stored;

    private CompletableFuture<Void> lastChange = CompletableFuture.completedFuture(null);
    private boolean isFollowQueued;
    private boolean isRetryScheduled;
    private boolean hasWarned;
    private int reportedCount;

    /// @param stored null unless the session is persistent
    SessionSubscriptions(SessionScope scope, MessageDispatcher dispatcher, SessionRecords.@Nullable Revised stored) {
        this.scope = scope;
        this.client = scope.client();
        this.dispatcher = dispatcher;
        this.active = dispatcher.subscriptions();
        this.stored = stored;
        Map<Long, String> stations = stored == null ? Map.of() : stored.record().stations();
        this.sources = new SessionSources(scope, dispatcher, stored != null, stations, this::followLater);
    }

    void start() {
        if (stored != null) {
            stored.record().subscriptions().forEach(this::activate);
            active.values().forEach(subscription -> dispatcher.statistics().add(subscription, false));
            report();
            queueFollow();
        }
        client.watchStations(this::queueFollow);
    }

    /// Completes when no change is running. Never fails.
    CompletableFuture<Void> idle() {
        return lastChange;
    }

    CompletableFuture<Void> subscribe(SubscribeRequest request) {
        return enqueue(() -> client.onExecutor(scope.services().stations().queuesKnown())
                .thenCompose(_ -> declareDefaultStation(request.validFilters()))
                .thenCompose(_ -> follow())
                .thenCompose(_ -> add(request)));
    }

    CompletableFuture<Void> unsubscribe(int packetId, List<String> filters) {
        return enqueue(() -> {
            List<Integer> codes = new ArrayList<>();
            for (String text : filters) {
                MqttSubscription removed = active.remove(text);
                if (removed != null) {
                    dispatcher.retained().cancel(removed.filter());
                    dispatcher.statistics().remove(removed.filter());
                }
                codes.add((removed == null ? ReasonCode.NO_SUBSCRIPTION_EXISTED : ReasonCode.SUCCESS).value());
            }
            report();
            dispatcher.wake();
            return follow().thenRun(() -> respond(PacketWriter.UNSUBACK, packetId, codes, ""));
        });
    }

    private CompletableFuture<Void> enqueue(Supplier<CompletableFuture<Void>> change) {
        CompletableFuture<Void> done = lastChange.thenComposeAsync(
                _ -> scope.connection().isClosed() ? CompletableFuture.completedFuture(null) : change.get(),
                client.executor());
        lastChange = done.exceptionally(_ -> null);
        return done;
    }

    private CompletableFuture<Void> add(SubscribeRequest request) {
        SourcePlan plan = sources.plan(activeFilters());
        Map<String, SubscribeRequest.Entry> accepted = new LinkedHashMap<>();
        Set<String> texts = new HashSet<>(active.keySet());
        List<Integer> codes = new ArrayList<>();
        String firstProblem = "";
        for (SubscribeRequest.Entry entry : request.entries()) {
            try {
                TopicFilter filter = TopicFilter.parse(entry.text());
                if (!texts.contains(entry.text())) {
                    requireRoom(texts.size());
                    plan.add(filter);
                    texts.add(entry.text());
                }
                accepted.put(entry.text(), entry);
                codes.add(entry.grantedQos(filter));
            } catch (MqttException e) {
                scope.connection().count(e.code());
                codes.add(e.code().value());
                firstProblem = firstProblem.isEmpty() ? String.valueOf(e.getMessage()) : firstProblem;
            }
        }
        String problem = firstProblem;
        Map<Long, List<Long>> lastSequences = new HashMap<>();
        dispatcher.setHeld(true);
        sources.expectGroups(plan);
        return save().thenCompose(_ -> sources.apply(plan, false))
                .thenCompose(_ -> readLastSequences(plan, accepted.keySet(), lastSequences))
                .thenCompose(_ -> {
                    accepted.values().forEach(entry -> activate(entry, request.identifier(), plan, lastSequences));
                    report();
                    return save();
                })
                .thenRun(() -> {
                    respond(PacketWriter.SUBACK, request.packetId(), codes, problem);
                    dispatcher.setHeld(false);
                });
    }

    private void requireRoom(int filterCount) {
        if (filterCount >= MqttLimits.SESSION_FILTERS) {
            throw new MqttException(
                    ReasonCode.QUOTA_EXCEEDED,
                    "the limit of " + MqttLimits.SESSION_FILTERS + " filters for a session is reached");
        }
        if (stored != null && !scope.services().sessions().hasRoom()) {
            throw MqttException.of(SessionIndex.full());
        }
    }

    /// Called once the sources are in place, so that a new subscription misses nothing after these sequences.
    private CompletableFuture<Void> readLastSequences(
            SourcePlan plan, Set<String> filters, Map<Long, List<Long>> result) {
        return CompletableFuture.allOf(filters.stream()
                .filter(text -> !active.containsKey(text))
                .flatMap(text -> ownStations(plan, TopicFilter.parse(text)))
                .distinct()
                .map(station -> client.lastSequences(station.name()).thenAccept(last -> result.put(station.id(), last)))
                .toArray(CompletableFuture<?>[]::new));
    }

    private static Stream<Station> ownStations(SourcePlan plan, TopicFilter filter) {
        return filter.isShared()
                ? Stream.empty()
                : plan.sourcesOf(filter).stream().map(SourcePlan.Source::station);
    }

    private void activate(
            SubscribeRequest.Entry entry, int identifier, SourcePlan plan, Map<Long, List<Long>> lastSequences) {
        TopicFilter filter = TopicFilter.parse(entry.text());
        MqttSubscription replaced = active.get(entry.text());
        Map<Long, List<Long>> starts = new HashMap<>();
        ownStations(plan, filter)
                .filter(station -> lastSequences.containsKey(station.id()))
                .forEach(station -> starts.put(station.id(), lastSequences.get(station.id())));
        MqttSubscription subscription = new MqttSubscription(
                filter,
                entry.grantedQos(filter),
                entry.noLocal(),
                entry.retainAsPublished(),
                identifier,
                replaced == null ? System.currentTimeMillis() : replaced.sinceMillis(),
                replaced == null ? Map.copyOf(starts) : replaced.starts());
        activate(subscription);
        dispatcher.statistics().add(subscription, entry.wantsRetained(replaced == null));
        if (!filter.isShared() && entry.wantsRetained(replaced == null)) {
            dispatcher.retained().start(subscription);
        }
    }

    private void activate(MqttSubscription subscription) {
        active.put(subscription.filter().text(), subscription);
    }

    private CompletableFuture<Boolean> declareDefaultStation(List<TopicFilter> filters) {
        return client.station(TopicAddress.DEFAULT_STATION).isEmpty()
                        && filters.stream().anyMatch(filter -> SourcePlan.needsDefaultStation(client, filter))
                ? client.admin().declareTopicStation()
                : CompletableFuture.completedFuture(false);
    }

    private void queueFollow() {
        if (isFollowQueued || (active.isEmpty() && sources.groupStations().isEmpty())) {
            return;
        }
        isFollowQueued = true;
        enqueue(() -> {
                    isFollowQueued = false;
                    return follow();
                })
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        String reason = MqttException.of(failure).getMessage();
                        LOG.debug("Failed to update the sources of {}; will retry: {}", scope.name(), reason);
                        followLater();
                    }
                });
    }

    private void followLater() {
        if (!isRetryScheduled && !scope.connection().isClosed()) {
            isRetryScheduled = true;
            Runnable retry = () -> {
                isRetryScheduled = false;
                queueFollow();
            };
            scope.loop().schedule(retry, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    /// Brings the sources in line with the subscriptions and the stations as they are now.
    private CompletableFuture<Void> follow() {
        SourcePlan plan = sources.plan(activeFilters());
        if (plan.isIncomplete() && !hasWarned) {
            hasWarned = true;
            scope.connection().count(ReasonCode.QUOTA_EXCEEDED);
            LOG.warn(
                    "MQTT session {} does not follow all new stations: it has reached the limit of {} partitions",
                    scope.name(),
                    MqttLimits.SESSION_PARTITIONS);
        }
        return sources.apply(plan, true).thenCompose(_ -> save());
    }

    /// A failure closes the connection: the record is another connection's, or its revision is unknown.
    private CompletableFuture<Void> save() {
        SessionRecords.Revised before = stored;
        if (before == null) {
            return CompletableFuture.completedFuture(null);
        }
        SessionRecord record = before.record().withSubscriptions(active.values(), sources.groupStations());
        if (record.subscriptions().equals(before.record().subscriptions())
                && record.stations().equals(before.record().stations())) {
            return CompletableFuture.completedFuture(null);
        }
        return client.onExecutor(scope.services().sessions().put(scope.name(), record, before.revision()))
                .thenAccept(written -> stored = written)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        scope.connection().fail(failure);
                    }
                });
    }

    private List<TopicFilter> activeFilters() {
        return active.values().stream().map(MqttSubscription::filter).toList();
    }

    private void respond(int type, int packetId, List<Integer> codes, String problem) {
        if (!scope.connection().isClosed()) {
            scope.writer().acknowledgeFilters(type, packetId, codes, problem);
        }
    }

    /// The connection has ended.
    void close() {
        scope.services().statistics().countSubscriptions(-reportedCount);
    }

    private void report() {
        scope.services().statistics().countSubscriptions(active.size() - reportedCount);
        reportedCount = active.size();
        scope.connection()
                .counters()
                .setSubscriptions(activeFilters().stream()
                        .map(filter ->
                                new SessionReport.Subscribed(filter.pattern(), filter.shareName(), filter.text(), 0, 0))
                        .toList());
    }
}
