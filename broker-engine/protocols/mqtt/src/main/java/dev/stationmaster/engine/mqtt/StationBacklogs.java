package dev.stationmaster.engine.mqtt;

import static dev.stationmaster.engine.stationclient.BlockingCalls.await;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.GroupSpec;
import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.PartitionLog;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.RecordView;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.StoredRecord;
import dev.stationmaster.engine.stationclient.TopicAddress;
import dev.stationmaster.engine.stationclient.TopicRights;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Copies what sessions and shared subscriptions have not acknowledged of a station that is about to be deleted. A
/// shared group's backlog goes to one of its members. For one deletion; it blocks.
final class StationBacklogs {
    private static final int CONCURRENCY = 32;
    private static final int CONFLICT_ATTEMPTS = 3;
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(200);
    private static final Duration GROUP_POLL = Duration.ofMillis(20);
    /// Nothing else would delete the copies of a clean session that ends before it has read them.
    private static final Duration CLEAN_SESSION_TTL = Duration.ofHours(1);

    private final StationServices stations;
    private final BacklogSaver saver;
    private final Station station;
    private final long deadlineNanos;
    private final StationClient node;
    private final RecordTable table;
    private final List<PartitionLog> partitions;
    private final Semaphore slots = new Semaphore(CONCURRENCY);
    private final List<CompletableFuture<String>> results = new ArrayList<>();

    /// The lowest sequence at which the copies of each selection ended.
    private final Map<Selection, Long> copiedThrough = new ConcurrentHashMap<>();

    private record Selection(PartitionLog log, Set<KeyFilter> keys) {}

    /// What is copied for one session, and why.
    ///
    /// @param share the shared filter; `""` for the session's own subscriptions
    /// @param isNew whether a missing group would start at the station's first message
    /// @param due selects from the messages after the group's ack floor
    private record Backlog(
            String name,
            String sessionId,
            String share,
            String group,
            boolean isNew,
            Set<KeyFilter> keys,
            BiFunction<PartitionLog, List<StationMessage>, List<StationMessage>> due,
            Duration ttl) {}

    StationBacklogs(StationServices stations, BacklogSaver saver, Station station, long deadlineNanos) {
        this.stations = stations;
        this.saver = saver;
        this.station = station;
        this.deadlineNanos = deadlineNanos;
        this.node = stations.openDetached("", ApplicationMessage.PROTOCOL, "mqtt-deletion");
        this.table = stations.table(SavedMessage.TABLE);
        this.partitions = stations.partitionsOf(station.name());
    }

    /// @return the sessions and shared filters that lose messages, each with the reason
    List<String> save(List<ShareMember> cleanMembers) {
        discardEarlierCopies();
        RecordView view = stations.table(SessionRecords.TABLE).view();
        await(view.caughtUp().thenApply(_ -> true));
        List<ShareMember> members = new ArrayList<>(cleanMembers);
        for (StoredRecord stored : List.copyOf(view.all())) {
            SessionRecord session;
            try {
                session = SessionRecord.parse(stored);
            } catch (StationException e) {
                results.add(CompletableFuture.completedFuture(stored.key() + " (" + e.getMessage() + ")"));
                continue;
            }
            if (hasEnded(session.presence()) || !rightsOf(session).mayReadSomeIn(station.name())) {
                continue;
            }
            start(session.clientId(), () -> saveSession(stored.key(), session));
            ShareMember.Kind kind = isConnected(session) ? ShareMember.Kind.CONNECTED : ShareMember.Kind.OFFLINE;
            session.subscriptions().stream()
                    .filter(subscription -> subscription.filter().isShared()
                            && subscription.filter().concerns(station.name()))
                    .forEach(subscription -> members.add(new ShareMember(
                            stored.key(), session.id(), session.user(), session.clientId(), kind, subscription)));
        }
        members.stream()
                .filter(member -> mayRead(member, station.name()))
                .sorted(Comparator.comparing(ShareMember::kind))
                .collect(Collectors.groupingBy(member -> member.subscription().filter()))
                .forEach((filter, ofFilter) -> start(filter.text(), () -> saveShare(filter, ofFilter)));
        return results.stream()
                .map(CompletableFuture::join)
                .filter(loss -> !loss.isEmpty())
                .sorted()
                .toList();
    }

    /// A lower bound of the subscribers' messages that were stored since [#save] read them. Only publishes to topics
    /// wait for a deletion.
    long countStoredSince() {
        Map<PartitionLog, Long> lastSequences = new HashMap<>();
        try {
            return copiedThrough.entrySet().stream()
                    .filter(copied -> copied.getValue()
                            < lastSequences.computeIfAbsent(
                                    copied.getKey().log(), log -> log.usage().lastSequence()))
                    .limit(CONCURRENCY)
                    .mapToLong(copied -> copied.getKey()
                            .log()
                            .read(copied.getValue(), copied.getKey().keys())
                            .messages()
                            .size())
                    .max()
                    .orElse(0);
        } catch (StationException _) {
            // The copies are complete, and a partition without a leader stores nothing more.
            return 0;
        }
    }

    /// Those of a deletion that failed; their messages may have been delivered since.
    private void discardEarlierCopies() {
        RecordTable.Page page = new RecordTable.Page(List.of(), 0, false);
        while (!page.isLast()) {
            requireTime();
            page = await(table.page(SavedMessage.filterOfStation(station.id()), page.through()));
            page.records().stream()
                    .map(copy -> table.delete(copy.key(), RecordTable.ANY))
                    .toList()
                    .forEach(BlockingCalls::await);
        }
    }

    private TopicRights rightsOf(SessionRecord session) {
        return saver.rightsOf(session.user(), session.clientId());
    }

    private boolean mayRead(ShareMember member, String stationName) {
        return saver.rightsOf(member.user(), member.clientId())
                .mayReadAll(stationName, member.subscription().filter().pattern());
    }

    /// Expiry does not count, because the date may be wrong.
    private static boolean hasEnded(SessionRecord.Presence presence) {
        return presence.isExpired(presence.sinceMillis());
    }

    private static boolean isConnected(SessionRecord session) {
        return session.presence().state() == SessionRecord.State.CONNECTED;
    }

    /// @param copy returns false at a limit
    private void start(String subscriber, BooleanSupplier copy) {
        requireTime();
        slots.acquireUninterruptibly();
        results.add(BlockingCalls.supply(() -> retryUntil(deadlineNanos, copy::getAsBoolean))
                .handle((isComplete, failure) -> {
                    slots.release();
                    if (failure != null) {
                        return subscriber + " (" + StationException.of(failure).getMessage() + ")";
                    }
                    return isComplete
                            ? ""
                            : subscriber + " (the limit of " + MqttLimits.SESSION_SAVED_MESSAGES
                                    + " copies for a session, or that of the cluster, is reached)";
                }));
    }

    /// Repeats the step while a leader is missing. A copy that is written twice has one key.
    static <T> T retryUntil(long deadlineNanos, Supplier<T> step) {
        while (true) {
            try {
                return step.get();
            } catch (StationException e) {
                if (e.kind() != StationException.Kind.UNAVAILABLE
                        || deadlineNanos - System.nanoTime() < RETRY_BACKOFF.toNanos()) {
                    throw e;
                }
                BlockingCalls.backOff(RETRY_BACKOFF);
            }
        }
    }

    private void requireTime() {
        if (System.nanoTime() - deadlineNanos >= 0) {
            throw BlockingCalls.unavailable("copying the backlogs timed out");
        }
    }

    private boolean saveSession(String name, SessionRecord session) {
        SubscriptionIndex filters = saver.filtersOf(name, session, isConnected(session) ? 0 : 1);
        Set<KeyFilter> keys = SourcePlan.stationKeys(filters.cover(station.name()));
        if (keys.isEmpty()) {
            return true;
        }
        TopicRights rights = rightsOf(session);
        Predicate<StationMessage> isDue =
                message -> rights.mayRead(station.name(), message.address().topic())
                        && BacklogSaver.isDue(filters, name, station.id(), message, isConnected(session) ? 0 : 1);
        Backlog backlog = new Backlog(
                name,
                session.id(),
                "",
                name,
                !session.stations().containsKey(station.id()),
                keys,
                (_, messages) -> messages.stream().filter(isDue).toList(),
                Duration.ZERO);
        Copier copier = new Copier(
                backlog, () -> isConnected(session) || !filters.hasOlderThan(station) || saveOlder(name, session));
        boolean isComplete = partitions.stream().allMatch(copier::tryCopy);
        return copier.discardIfEnded() || isComplete;
    }

    /// Copies are delivered before the default station's messages, so those from before this station must be copied
    /// first. A connected session has received them already.
    private boolean saveOlder(String name, SessionRecord session) {
        for (PartitionLog log : stations.partitionsOf(TopicAddress.DEFAULT_STATION)) {
            long after = Math.max(floorOf(log, name).orElse(0L), session.savedThrough(log.stationId(), log.number()));
            if (rightsOf(session).mayReadSomeIn(TopicAddress.DEFAULT_STATION)
                    && !log.read(after, List.of(KeyFilter.of(station.name() + "/#")))
                            .messages()
                            .isEmpty()
                    && !trySaveAll(name, log)) {
                return false;
            }
        }
        return true;
    }

    private boolean trySaveAll(String name, PartitionLog log) {
        long last = log.usage().lastSequence();
        for (int attempt = 1; ; attempt++) {
            try {
                return saver.save(name, log, 0, last) >= last;
            } catch (StationException e) {
                if (e.kind() != StationException.Kind.CONFLICT || attempt == CONFLICT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// @param members the preferred one first
    private boolean saveShare(TopicFilter filter, List<ShareMember> members) {
        declareDefaultGroup(filter, members);
        ShareMember member = members.getFirst();
        String group = SourcePlan.groupOnStation(filter);
        if (member.kind() != ShareMember.Kind.OFFLINE) {
            awaitAcknowledged(group);
        }
        Backlog backlog = new Backlog(
                member.name(),
                member.sessionId(),
                filter.text(),
                group,
                isAnyOlder(members, station),
                Set.of(filter.keysAfterFirstLevel()),
                (log, messages) -> log.unsettled(group, messages),
                member.kind() == ShareMember.Kind.CLEAN ? CLEAN_SESSION_TTL : Duration.ZERO);
        Copier copier = new Copier(backlog, () -> true);
        boolean isComplete = partitions.stream().allMatch(copier::tryCopy);
        if (member.kind() != ShareMember.Kind.CLEAN && copier.discardIfEnded()) {
            return members.size() == 1 || saveShare(filter, members.subList(1, members.size()));
        }
        return isComplete;
    }

    private static boolean isAnyOlder(List<ShareMember> members, Station than) {
        return members.stream().anyMatch(member -> member.subscription().isOlderThan(than.id()));
    }

    /// The group must be there for the first message that goes to the default station.
    private void declareDefaultGroup(TopicFilter filter, List<ShareMember> members) {
        node.station(TopicAddress.DEFAULT_STATION)
                .filter(found ->
                        !found.isAckBased() && members.stream().anyMatch(member -> mayRead(member, found.name())))
                .ifPresent(found -> {
                    List<KeyFilter> keys = List.copyOf(SourcePlan.defaultKeys(Set.of(filter.pattern())));
                    GroupSpec group = SessionSources.sharedGroup(
                            MqttNames.filteredGroup(filter), keys, isAnyOlder(members, found));
                    await(node.admin().declareGroup(found.name(), group).thenApply(_ -> true));
                });
    }

    /// What the members still hold afterwards is delivered twice.
    private void awaitAcknowledged(String group) {
        long until = System.nanoTime() + DeletionSteps.DRAIN_TIMEOUT.toNanos();
        while (System.nanoTime() - until < 0
                && await(node.admin().describeGroup(station.name(), group))
                        .filter(info -> info.undelivered() + info.unacknowledged() > 0)
                        .isPresent()) {
            BlockingCalls.backOff(GROUP_POLL);
        }
    }

    private static Optional<Long> floorOf(PartitionLog log, String group) {
        try {
            return Optional.of(log.ackFloor(group));
        } catch (StationException e) {
            if (e.kind() != StationException.Kind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /// Writes the copies of one backlog, oldest first, until a limit is reached.
    private final class Copier {
        private final Backlog backlog;
        private final BooleanSupplier beforeFirst;
        /// The session's copies; negative until the first message is found.
        private int count = -1;

        /// @param beforeFirst runs before the first copy is written, and returns false at a limit
        Copier(Backlog backlog, BooleanSupplier beforeFirst) {
            this.backlog = backlog;
            this.beforeFirst = beforeFirst;
        }

        /// @return false at a limit
        boolean tryCopy(PartitionLog log) {
            long through = floorOf(log, backlog.group()).orElse(backlog.isNew() ? 0L : -1L);
            while (through >= 0) {
                requireTime();
                PartitionLog.Page page = log.read(through, backlog.keys());
                List<StationMessage> due = backlog.due().apply(log, page.messages());
                if (!due.isEmpty() && !tryWrite(due)) {
                    return false;
                }
                if (page.messages().isEmpty()) {
                    copiedThrough.merge(new Selection(log, backlog.keys()), page.through(), Math::min);
                }
                through = page.messages().isEmpty() ? -1 : page.through();
            }
            return true;
        }

        /// As [BacklogSaver#discardIfEnded], if there are copies.
        boolean discardIfEnded() {
            return count >= 0 && saver.discardIfEnded(backlog.name(), backlog.sessionId());
        }

        private boolean tryWrite(List<StationMessage> messages) {
            if (count < 0) {
                if (!beforeFirst.getAsBoolean()) {
                    return false;
                }
                count = 0;
                await(table.create());
                SavedMessage.forEach(table, backlog.name(), backlog.sessionId(), _ -> count++);
            }
            int room = Math.clamp(saver.room(count), 0, messages.size());
            messages.subList(0, room).stream()
                    .map(message -> new SavedMessage(station.id(), message, backlog.share()))
                    .map(copy -> table.put(
                            copy.keyIn(backlog.name(), backlog.sessionId()),
                            copy.toBytes(),
                            RecordTable.ANY,
                            backlog.ttl()))
                    .toList()
                    .forEach(BlockingCalls::await);
            count += room;
            return room == messages.size();
        }
    }
}
