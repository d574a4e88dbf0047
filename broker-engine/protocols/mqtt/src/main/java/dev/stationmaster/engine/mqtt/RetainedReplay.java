package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads the retained messages of a session's new subscriptions, one page at a time. Confined to the event loop.
///
/// A message is stored in its station before its record is written. A subscription that starts between the two would
/// get it from neither, so a second pass a little later picks up the records of messages from before its start.
final class RetainedReplay {
    private static final Logger LOG = LoggerFactory.getLogger(RetainedReplay.class);
    private static final long SECOND_PASS_MILLIS = 250;

    private static final long CLOSING_READ_SECONDS = 3;

    /// How many filters have a page read ahead.
    private static final int READS_MAX = 32;

    /// The leader tests every topic for a filter with wildcards, so this many of them share one read.
    private static final int SHARED_READ_FILTERS_MIN = 64;
    /// About as many records cost what one more read does. It decides whether filters without wildcards share too.
    private static final int RECORDS_PER_READ = 10;

    private final RetainedMessages retained;
    private final SubscriptionIndex subscriptions;
    private final SessionScope scope;
    private final Runnable onProgress;

    /// By filter, in order.
    private final Map<TopicFilter, Pass> passes = new LinkedHashMap<>();

    /// The passes with records from a shared read. They go first, so that only one page is in memory.
    private final ArrayDeque<Pass> sharing = new ArrayDeque<>(0);

    private final Map<TopicFilter, Future<?>> secondPasses = new HashMap<>();

    record Match(ApplicationMessage message, MqttSubscription subscription, MessagePosition position) {}

    private static final class Pass {
        final MqttSubscription subscription;
        final boolean hasWildcard;
        final boolean isSecond;

        /// A later record is skipped if its message reaches the subscription anyway.
        final long lastRevision;

        final ArrayDeque<StoredRecord> page = new ArrayDeque<>(1);
        long through;
        CompletableFuture<?> read = CompletableFuture.completedFuture(null);
        boolean isReading;
        boolean isLastPage;

        /// Taken before `page` was read; null before the first read.
        RetainedCleanup.@Nullable Mark cleanups;

        /// The last revision that was sent or skipped, also by an earlier connection.
        long sent;

        /// Null unless it continues an earlier connection's pass: the revisions that were not acknowledged.
        @Nullable
        Set<Long> unacknowledged;

        Pass(MqttSubscription subscription, boolean isSecond, long through, long lastRevision) {
            this.lastRevision = lastRevision;
            this.subscription = subscription;
            this.isSecond = isSecond;
            this.through = through;
            this.hasWildcard = !TopicNames.isName(subscription.filter().pattern());
        }

        boolean needsPage() {
            return !isReading && !isLastPage && page.isEmpty();
        }
    }

    /// @param onProgress runs when [#poll] should be called again
    RetainedReplay(SessionScope scope, SubscriptionIndex subscriptions, Runnable onProgress) {
        this.subscriptions = subscriptions;
        this.retained = scope.services().retained();
        this.scope = scope;
        this.onProgress = onProgress;
    }

    /// @param lastRevision of the table when the client subscribed
    void start(MqttSubscription subscription, long lastRevision) {
        cancel(subscription.filter());
        passes.put(subscription.filter(), new Pass(subscription, false, 0, lastRevision));
    }

    /// Continues what the previous connection left unfinished.
    ///
    /// @param unfinished as [#unfinished] returned it
    void resume(Map<String, Long> unfinished, Stream<MessagePosition> toResend) {
        Map<String, Set<Long>> revisions = new LinkedHashMap<>();
        toResend.filter(MessagePosition::inRetained)
                .forEach(at -> revisions
                        .computeIfAbsent(at.station(), _ -> new HashSet<>())
                        .add(at.sequence()));
        unfinished.keySet().forEach(filter -> revisions.putIfAbsent(filter, Set.of()));
        revisions.forEach((filter, unacknowledged) -> {
            MqttSubscription subscription = subscriptions.get(filter);
            if (subscription != null) {
                long sent = unfinished.getOrDefault(filter, Long.MAX_VALUE);
                long after =
                        unacknowledged.stream().map(revision -> revision - 1).reduce(sent, Math::min);
                Pass pass = new Pass(subscription, false, after, 0);
                pass.sent = sent;
                pass.unacknowledged = unacknowledged;
                passes.put(subscription.filter(), pass);
            }
        });
    }

    /// By the text of each filter with QoS 1 or 2 that has more to send: the last revision that was sent.
    Map<String, Long> unfinished() {
        return passes.values().stream()
                .filter(pass -> !pass.isSecond && pass.subscription.qos() > 0 && pass.sent != Long.MAX_VALUE)
                .collect(Collectors.toMap(pass -> pass.subscription.filter().text(), pass -> pass.sent));
    }

    /// For a closed connection: ends the passes whose next page shows that they have nothing more to send. A resumed
    /// pass
    /// cannot tell a topic's first value from one that replaced a value that was due, and would send both.
    CompletableFuture<Void> endEmptyPasses() {
        if (passes.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        List<Pass> first = passes.values().stream().limit(READS_MAX).toList();
        first.forEach(this::read);
        CompletableFuture<Void> reads = CompletableFuture.allOf(
                        first.stream().map(pass -> pass.read).toArray(CompletableFuture<?>[]::new))
                .exceptionally(_ -> null)
                .completeOnTimeout(null, CLOSING_READ_SECONDS, TimeUnit.SECONDS);
        return scope.client().onExecutor(reads).thenRun(() -> passes.values().removeIf(this::isEmpty));
    }

    private boolean isEmpty(Pass pass) {
        return pass.isLastPage && pass.page.stream().allMatch(record -> deliverable(pass, record) == null);
    }

    void cancel(TopicFilter filter) {
        passes.remove(filter);
        Future<?> scheduled = secondPasses.remove(filter);
        if (scheduled != null) {
            scheduled.cancel(false);
        }
    }

    /// While this holds, newer messages must wait, or an older value could arrive last.
    boolean isActive() {
        return !passes.isEmpty();
    }

    /// Null if there is none for now.
    @Nullable
    Match poll() {
        while (!passes.isEmpty()) {
            Pass pass = nextPass();
            StoredRecord next = pass.page.pollFirst();
            if (next != null) {
                ApplicationMessage message = deliverable(pass, next);
                pass.sent = Math.max(pass.sent, next.revision());
                if (message != null) {
                    MessagePosition position = MessagePosition.ofRetained(pass.subscription.filter(), next.revision());
                    return new Match(message, pass.subscription, position);
                }
            } else if (pass.isLastPage) {
                finish(pass);
            } else {
                passes.values().stream().limit(READS_MAX).forEach(this::read);
                return null;
            }
        }
        return null;
    }

    private Pass nextPass() {
        for (Pass pass = sharing.peekFirst(); pass != null; pass = sharing.peekFirst()) {
            if (!pass.page.isEmpty() && pass.equals(passes.get(pass.subscription.filter()))) {
                return pass;
            }
            sharing.removeFirst();
        }
        return passes.values().iterator().next();
    }

    private void read(Pass pass) {
        if (!pass.needsPage()) {
            return;
        }
        List<Pass> readers = readersWith(pass);
        for (Pass reader : readers) {
            reader.isReading = true;
            reader.cleanups = scope.services().cleanup().mark();
        }
        TopicFilter filter = readers.stream()
                .map(reader -> reader.subscription.filter())
                .reduce(TopicFilter::widenedTo)
                .orElseThrow();
        CompletableFuture<?> read = scope.client()
                .onExecutor(retained.page(filter, pass.through))
                .whenComplete((page, failure) -> {
                    if (failure != null) {
                        scope.connection().fail(failure);
                        return;
                    }
                    if (readers.size() == 1) {
                        pass.page.addAll(page.records());
                    } else {
                        distribute(page.records(), Set.copyOf(readers));
                    }
                    for (Pass reader : readers) {
                        reader.isReading = false;
                        reader.through = page.through();
                        reader.isLastPage = page.isLast();
                    }
                    onProgress.run();
                });
        readers.forEach(reader -> reader.read = read);
    }

    /// The passes that share its next read, which then returns all topics with their common first levels.
    private List<Pass> readersWith(Pass pass) {
        if (passes.size() < SHARED_READ_FILTERS_MIN) {
            return List.of(pass);
        }
        boolean includesNames = (long) passes.size() * RECORDS_PER_READ >= retained.count();
        if (!pass.hasWildcard && !includesNames) {
            return List.of(pass);
        }
        List<Pass> alike = passes.values().stream()
                .filter(other ->
                        (other.hasWildcard || includesNames) && other.needsPage() && other.through == pass.through)
                .toList();
        return alike.size() >= SHARED_READ_FILTERS_MIN ? alike : List.of(pass);
    }

    private void distribute(List<StoredRecord> records, Set<Pass> readers) {
        for (StoredRecord record : records) {
            for (MqttSubscription subscription : subscriptions.matching(record.key())) {
                Pass pass = passes.get(subscription.filter());
                if (pass != null && readers.contains(pass)) {
                    pass.page.addLast(record);
                    sharing.addLast(pass);
                }
            }
        }
    }

    private void finish(Pass pass) {
        TopicFilter filter = pass.subscription.filter();
        passes.remove(filter);
        if (!pass.isSecond && pass.unacknowledged == null) {
            Runnable second = () -> {
                secondPasses.remove(filter);
                passes.put(filter, new Pass(pass.subscription, true, pass.through, 0));
                onProgress.run();
            };
            secondPasses.put(filter, scope.loop().schedule(second, SECOND_PASS_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    private @Nullable ApplicationMessage deliverable(Pass pass, StoredRecord stored) {
        RetainedMessages.Retained record;
        try {
            record = RetainedMessages.Retained.parse(stored);
        } catch (StationException e) {
            LOG.warn("Skipped a retained message: {}", e.getMessage());
            return null;
        }
        ApplicationMessage message = record.message();
        MessagePosition at = record.position();
        StationClient client = scope.client();
        // The topic may have moved to another station since.
        String station = client.locate(message.topic()).station();
        boolean isSkipped = !pass.subscription.filter().matches(message.topic())
                || !client.topics().mayRead(station, message.topic())
                || !client.topics().mayRead(at.station(), message.topic())
                || scope.services().cleanup().isDeleted(at, Objects.requireNonNull(pass.cleanups))
                || client.station(at.station()).filter(Station::isAckBased).isPresent()
                || (message.expiresAtMillis() != 0 && message.expiresAtMillis() <= System.currentTimeMillis())
                || !isDue(pass, stored.revision(), record);
        return isSkipped ? null : message;
    }

    private static boolean isDue(Pass pass, long revision, RetainedMessages.Retained record) {
        MessagePosition at = record.position();
        boolean isOlder = pass.subscription.startsAfter(at.stationId(), at.partition(), at.sequence());
        if (pass.unacknowledged == null) {
            return isOlder || revision <= pass.lastRevision;
        }
        // A newer message of QoS 1 or 2 is in the session's backlog.
        return pass.unacknowledged.contains(revision)
                || (revision > pass.sent
                        && (isOlder || record.message().qos() == 0 || pass.subscription.isOlderThan(at.stationId())));
    }
}
