package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.contract.ActivityRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Holds each [ActivityRequest] until this node is no longer idle or has received a message. Thread-safe.
public final class ActivityApi {
    /// Shorter than the shortest time for which a node is not idle.
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /// Further requests get their response at once, so their senders keep polling.
    static final int HELD_MAX = 64;

    private final BooleanSupplier isIdle;
    private final LongSupplier received;
    private final Executor nextCheck;
    private final Semaphore held = new Semaphore(HELD_MAX);

    /// At the last check, so that a message between two requests counts too.
    private volatile long lastCount;

    /// @param received the number of messages from users' clients
    public ActivityApi(BooleanSupplier isIdle, LongSupplier received, ScheduledExecutorService timer) {
        this(isIdle, received, (Executor) check -> {
            var _ = timer.schedule(check, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        });
    }

    ActivityApi(BooleanSupplier isIdle, LongSupplier received, Executor nextCheck) {
        this.isIdle = isIdle;
        this.received = received;
        this.nextCheck = nextCheck;
    }

    public void start(Router router, int node) {
        router.subscribe(ActivityRequest.subject(node), "", (_, request) -> {
            String reply = request.reply();
            if (request.hasReply()) {
                hold(() -> router.deliver(reply, Message.of(reply, new byte[0])));
            }
        });
    }

    void hold(Runnable respond) {
        if (held.tryAcquire()) {
            check(lastCount, ActivityRequest.HOLD.dividedBy(CHECK_INTERVAL), respond);
        } else {
            respond.run();
        }
    }

    private void check(long knownCount, long checksLeft, Runnable respond) {
        lastCount = received.getAsLong();
        if (checksLeft > 0 && isIdle.getAsBoolean() && lastCount == knownCount) {
            nextCheck.execute(() -> check(knownCount, checksLeft - 1, respond));
        } else {
            held.release();
            respond.run();
        }
    }
}
