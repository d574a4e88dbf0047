package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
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

    /// How many filters have a page read ahead.
    private static final int READS_MAX = 8;

    private final RetainedMessages retained;
    private final SessionScope scope;
    private final Runnable onProgress;

    /// By filter, in order.
    private final Map<TopicFilter, Pass> passes = new LinkedHashMap<>();

    private final Map<TopicFilter, Future<?>> secondPasses = new HashMap<>();

    record Match(ApplicationMessage message, MqttSubscription subscription) {}

    private static final class Pass {
        final MqttSubscription subscription;
        final boolean isSecond;
        final ArrayDeque<StoredRecord> page = new ArrayDeque<>(1);
        long through;
        boolean isReading;
        boolean isLastPage;

        Pass(MqttSubscription subscription, boolean isSecond, long through) {
            this.subscription = subscription;
            this.isSecond = isSecond;
            this.through = through;
        }
    }

    /// @param onProgress runs when [#poll] should be called again
    RetainedReplay(SessionScope scope, Runnable onProgress) {
        this.retained = scope.services().retained();
        this.scope = scope;
        this.onProgress = onProgress;
    }

    void start(MqttSubscription subscription) {
        cancel(subscription.filter());
        passes.put(subscription.filter(), new Pass(subscription, false, 0));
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
            Pass pass = passes.values().iterator().next();
            StoredRecord next = pass.page.pollFirst();
            if (next != null) {
                ApplicationMessage message = deliverable(pass, next);
                if (message != null) {
                    return new Match(message, pass.subscription);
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

    private void read(Pass pass) {
        if (pass.isReading || pass.isLastPage || !pass.page.isEmpty()) {
            return;
        }
        pass.isReading = true;
        scope.client()
                .onExecutor(retained.page(pass.subscription.filter(), pass.through))
                .whenComplete((page, failure) -> {
                    if (failure != null) {
                        scope.connection().fail(failure);
                        return;
                    }
                    pass.isReading = false;
                    pass.page.addAll(page.records());
                    pass.through = page.through();
                    pass.isLastPage = page.isLast();
                    onProgress.run();
                });
    }

    private void finish(Pass pass) {
        TopicFilter filter = pass.subscription.filter();
        passes.remove(filter);
        if (!pass.isSecond) {
            Runnable second = () -> {
                secondPasses.remove(filter);
                passes.put(filter, new Pass(pass.subscription, true, pass.through));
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
                || !client.mayRead(station)
                || !client.mayRead(at.station())
                || scope.services().cleanup().isDeleted(at)
                || client.station(at.station()).filter(Station::isAckBased).isPresent()
                || (message.expiresAtMillis() != 0 && message.expiresAtMillis() <= System.currentTimeMillis())
                || (pass.isSecond && !pass.subscription.startsAfter(at.stationId(), at.partition(), at.sequence()));
        return isSkipped ? null : message;
    }
}
