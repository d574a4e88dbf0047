package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.gateway.contract.NoticeKind;
import dev.stationmaster.gateway.contract.NotificationsView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells one target. A thread of its own, `notify NAME`, sends; all others only leave notices here and never wait for
/// the address. Thread-safe.
///
/// What does not arrive is tried again after 1, 2, 4 … s or the receiver's `Retry-After`, whichever is longer,
/// together with what came meanwhile. After ten minutes without success all that waits is dropped, except for
/// notices of losses, and the next notice gets its own retries.
final class Outlet implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Outlet.class);
    private static final long GIVE_UP_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final long PAUSE_MILLIS = 1_000;
    private static final int DOUBLINGS_MAX = 6;

    /// An interrupted thread has nothing left to wait for.
    private static final Duration END_WAIT = Duration.ofMillis(200);

    /// How often it is looked whether a notice that waits for its minute may go.
    private static final long LOOK_MILLIS = 200;

    /// What outlives the gateway.
    ///
    /// @param lagging groups whose lag was told
    record Kept(
            Backlog.Kept backlog,
            List<String> lagging,
            @Nullable Long workedMillis,
            String failure,
            @Nullable Long failedMillis) {
        static final Kept NOTHING = new Kept(Backlog.Kept.NOTHING, List.of(), null, "", null);

        @SuppressWarnings("NullAway") // JSON may leave anything out.
        Kept {
            backlog = backlog == null ? Backlog.Kept.NOTHING : backlog;
            lagging = lagging == null ? List.of() : List.copyOf(lagging);
            failure = failure == null ? "" : failure;
        }
    }

    private final Webhook webhook;
    private final LongSupplier clock;
    private final Runnable onChange;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition added = lock.newCondition();
    // All below are guarded by the lock.
    private final Backlog backlog;
    private Target target;
    private Lags lags;
    private @Nullable Notice onItsWay;
    private @Nullable Long workedMillis;
    private String failure;
    private @Nullable Long failedMillis;
    private int failures;
    private long failingSince;
    /// The time of the last failure that came with `Retry-After`, and that delay. It also outlasts dropped notices.
    private long throttledMillis;

    private long retryAfterMillis;

    /// @param clock milliseconds since 1970
    /// @param onChange called when something is to be kept, without the lock
    Outlet(Target target, Kept kept, Webhook webhook, LongSupplier clock, Runnable onChange) {
        this.target = target;
        this.webhook = webhook;
        this.clock = clock;
        this.onChange = onChange;
        this.backlog = new Backlog(kept.backlog());
        this.lags = new Lags(kept.lagging());
        this.workedMillis = kept.workedMillis();
        this.failure = kept.failure();
        this.failedMillis = kept.failedMillis();
        this.thread = Thread.ofVirtual().name("notify " + target.name()).unstarted(this::run);
    }

    Outlet start() {
        thread.start();
        return this;
    }

    /// Goes on with other settings of the same target.
    void change(Target next) {
        lock.lock();
        try {
            if (!next.endpoint().equals(target.endpoint())) {
                retryAfterMillis = 0;
                forgive();
            }
            target = next;
            added.signal();
        } finally {
            lock.unlock();
        }
    }

    /// Takes of the news what this target wants to know.
    void offer(List<Notice> news, Optional<Lags.Look> look) {
        lock.lock();
        try {
            news.stream()
                    .filter(notice -> target.kinds().contains(notice.kind()))
                    .forEach(backlog::add);
            if (!target.kinds().contains(NoticeKind.LAG)) {
                lags = new Lags(List.of());
            } else if (look.isPresent()) {
                lags.take(look.get(), target.lagMessages(), target.lagSeconds(), clock.getAsLong())
                        .forEach(backlog::add);
            }
            added.signal();
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        try {
            while (true) {
                tell(next());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void tell(Notice notice) throws InterruptedException {
        try {
            Target to = target();
            settle(notice, webhook.send(to, to.linked(notice)));
            onChange.run();
        } catch (RuntimeException e) {
            log.warn("Failed to send a notification to webhook {}; it was dropped", target(), e);
        }
    }

    private Notice next() throws InterruptedException {
        lock.lock();
        try {
            while (true) {
                Optional<Notice> notice = isPausing() ? Optional.empty() : backlog.take(clock.getAsLong());
                if (notice.isPresent()) {
                    onItsWay = notice.get();
                    return notice.get();
                }
                if (backlog.size() == 0) {
                    added.await();
                } else {
                    added.await(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isPausing() {
        long throttled = clock.getAsLong() - throttledMillis;
        if (throttled >= 0 && throttled < retryAfterMillis) {
            return true;
        }
        if (failures == 0 || failedMillis == null) {
            return false;
        }
        long pause = PAUSE_MILLIS << Math.min(failures - 1, DOUBLINGS_MAX);
        long waited = clock.getAsLong() - failedMillis;
        return waited >= 0 && waited < pause;
    }

    private void settle(Notice notice, Webhook.Answer answer) {
        lock.lock();
        try {
            onItsWay = null;
            record(answer);
            if (answer.isTaken()) {
                return;
            }
            long failing = clock.getAsLong() - failingSince;
            backlog.giveBack(notice);
            int lost = failing < GIVE_UP_MILLIS ? 0 : backlog.clear();
            if (lost == 0) {
                return;
            }
            log.warn(
                    "Dropped {} notifications for webhook {} after 10 minutes of failed attempts: {}",
                    lost,
                    target,
                    failure);
            forgive();
        } finally {
            lock.unlock();
        }
    }

    /// Called with the lock.
    private void record(Webhook.Answer answer) {
        long now = clock.getAsLong();
        if (answer.isTaken()) {
            workedMillis = now;
            failure = "";
            retryAfterMillis = 0;
            forgive();
            return;
        }
        if (failures == 0) {
            failingSince = now;
            log.info("Failed to notify webhook {}: {}; will retry", target, answer.problem());
        }
        if (now - throttledMillis - retryAfterMillis > GIVE_UP_MILLIS) {
            // Nothing was attempted for that long, as during a sleep, and the network may not be up yet.
            failingSince = now;
        }
        failures++;
        throttledMillis = now;
        retryAfterMillis = answer.retryAfterMillis();
        failure = answer.problem();
        failedMillis = now;
    }

    private void forgive() {
        failures = 0;
        failingSince = 0;
    }

    private Target target() {
        lock.lock();
        try {
            return target;
        } finally {
            lock.unlock();
        }
    }

    /// Sends a notice now, whatever waits, and says what the address answered.
    NotificationsView.Tried test() throws InterruptedException {
        Target to = target();
        Notice notice = to.linked(Notices.test(clock.getAsLong()));
        Webhook.Answer answer = webhook.send(to, notice);
        lock.lock();
        try {
            if (answer.isTaken()) {
                record(answer);
                added.signal();
            } else if (failures == 0) {
                failure = answer.problem();
                failedMillis = clock.getAsLong();
            }
        } finally {
            lock.unlock();
        }
        onChange.run();
        return new NotificationsView.Tried(
                answer.isTaken(),
                answer.status() == 0 ? null : (Integer) answer.status(),
                answer.text(),
                answer.tookMillis(),
                notice);
    }

    NotificationsView.Target view() {
        lock.lock();
        try {
            return new NotificationsView.Target(
                    target.name(),
                    target.endpoint().toString(),
                    target.form().word(),
                    target.kinds(),
                    target.lagMessages(),
                    target.lagSeconds(),
                    target.dashboard(),
                    workedMillis,
                    failure,
                    failure.isEmpty() ? null : failedMillis,
                    backlog.size() + (onItsWay == null ? 0 : 1),
                    target.endpoint().headerNames());
        } finally {
            lock.unlock();
        }
    }

    Kept kept() {
        lock.lock();
        try {
            return new Kept(
                    backlog.kept(Optional.ofNullable(onItsWay)), lags.told(), workedMillis, failure, failedMillis);
        } finally {
            lock.unlock();
        }
    }

    /// Lets go of the address at once; [#awaitEnd] waits for that.
    @Override
    public void close() {
        thread.interrupt();
    }

    void awaitEnd() {
        try {
            if (!thread.join(END_WAIT)) {
                log.debug("A request to webhook {} is still in progress", target());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
