package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.contract.ActivityRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.time.Ticker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Holds each [ActivityRequest] until this node is no longer idle, has received a message or was paused.
/// Thread-safe.
public final class ActivityApi {
    /// Shorter than the shortest time for which a node is not idle.
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /// A check that takes longer to follow the previous one shows a pause.
    static final Duration PAUSE_MIN = Duration.ofSeconds(3);

    /// Further requests get their response at once, so their senders keep polling.
    static final int HELD_MAX = 64;

    private final BooleanSupplier isIdle;
    private final LongSupplier received;
    private final Ticker ticker;
    private final Executor nextCheck;
    private final Semaphore held = new Semaphore(HELD_MAX);

    /// At the last check, so that a message between two requests counts too.
    private volatile long lastCount;

    /// @param received the number of messages from users' clients
    public ActivityApi(BooleanSupplier isIdle, LongSupplier received, ScheduledExecutorService timer) {
        this(isIdle, received, Ticker.system(), check -> {
            var _ = timer.schedule(check, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        });
    }

    ActivityApi(BooleanSupplier isIdle, LongSupplier received, Ticker ticker, Executor nextCheck) {
        this.ticker = ticker;
        this.isIdle = isIdle;
        this.received = received;
        this.nextCheck = nextCheck;
    }

    public void start(Router router, int node) {
        router.subscribe(ActivityRequest.subject(node), "", (_, request) -> {
            String reply = request.reply();
            if (request.hasReply()) {
                hold(response ->
                        router.deliver(reply, Message.of(reply, response.getBytes(StandardCharsets.US_ASCII))));
            }
        });
    }

    void hold(Consumer<String> respond) {
        if (held.tryAcquire()) {
            check(lastCount, ActivityRequest.HOLD.dividedBy(CHECK_INTERVAL), ticker.nanos(), respond);
        } else {
            respond.accept("");
        }
    }

    private void check(long knownCount, long checksLeft, long previousNanos, Consumer<String> respond) {
        long now = ticker.nanos();
        boolean wasPaused = now - previousNanos > PAUSE_MIN.toNanos();
        lastCount = received.getAsLong();
        if (!wasPaused && checksLeft > 0 && isIdle.getAsBoolean() && lastCount == knownCount) {
            nextCheck.execute(() -> check(knownCount, checksLeft - 1, now, respond));
        } else {
            held.release();
            respond.accept(wasPaused ? ActivityRequest.PAUSED : "");
        }
    }
}
