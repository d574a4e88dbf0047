package dev.stationmaster.gateway.auth;

import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tokens that count no longer though their time is not over: their caller logged out.
///
/// Who logged out stands in the metadata, so that every gateway knows it, and a restarted one. No message waits for
/// the metadata: it is looked at beside the requests, and while it is away what was known last counts. Thread-safe.
public final class Revocations {
    private static final Logger log = LoggerFactory.getLogger(Revocations.class);
    private static final String KEY = "rest.logout.";
    private static final Duration LOOK_AFTER = Duration.ofSeconds(2);
    private static final long FIRST_LOOK_MILLIS_MAX = 2000;

    /// Running time for which an expired logout is kept, in case the date is wrong and its tokens become valid again.
    private static final Duration EXPIRED_KEPT = Duration.ofHours(1);

    private final SettingsStore settings;
    private final LongSupplier nanos;
    private final Clock clock;

    /// Logins that were ended, and until when (in epoch seconds) one of their tokens could live.
    private final Map<String, Long> loggedOut = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> firstLook = new CompletableFuture<>();
    /// Whoever sets it looks, and owns the fields below until he takes it back.
    private final AtomicBoolean isLooking = new AtomicBoolean();

    private final Map<String, Long> expiredSinceNanos = new HashMap<>();
    private volatile long lookedAtNanos;

    public Revocations(SettingsStore settings, Clock clock) {
        this(settings, clock, System::nanoTime);
    }

    Revocations(SettingsStore settings, Clock clock, LongSupplier nanos) {
        this.nanos = nanos;
        this.lookedAtNanos = nanos.getAsLong() - LOOK_AFTER.toNanos();
        this.settings = settings;
        this.clock = clock;
    }

    /// Ends a login: all its tokens, those that were renewed too.
    ///
    /// @throws MetadataException when it cannot be kept; the tokens still count then
    public void logOut(Tokens.Checked token) {
        long until = clock.instant().plus(token.loginLifetime()).getEpochSecond();
        settings.put(KEY + token.loginId(), Long.toString(until));
        loggedOut.put(token.loginId(), until);
    }

    /// @throws UnauthorizedException when it is one of those
    public void check(Tokens.Checked token) {
        if (nanos.getAsLong() - lookedAtNanos >= LOOK_AFTER.toNanos() && isLooking.compareAndSet(false, true)) {
            Thread.ofVirtual().name("revocations").start(this::look);
        }
        if (!firstLook.isDone()) {
            // A gateway that has just started knows nobody who logged out; it does not wait for long, and once.
            firstLook
                    .completeOnTimeout(null, FIRST_LOOK_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .join();
        }
        if (loggedOut.containsKey(token.loginId())) {
            throw new UnauthorizedException(token.credentials().username() + " logged out");
        }
    }

    private void look() {
        try {
            lookForLogouts();
        } catch (MetadataException e) {
            log.debug("Failed to check for revoked tokens: {}", e.toString());
        } catch (RuntimeException e) {
            log.error("Failed to check for revoked tokens", e);
        } finally {
            lookedAtNanos = nanos.getAsLong();
            isLooking.set(false);
            firstLook.complete(null);
        }
    }

    void lookForLogouts() {
        long now = clock.instant().getEpochSecond();
        settings.all().forEach((key, until) -> {
            if (key.startsWith(KEY)) {
                loggedOut.put(key.substring(KEY.length()), Long.valueOf(until));
            }
        });
        long nowNanos = nanos.getAsLong();
        loggedOut.forEach((login, until) -> {
            if (until >= now) {
                expiredSinceNanos.remove(login);
            } else if (nowNanos - expiredSinceNanos.computeIfAbsent(login, _ -> nowNanos) >= EXPIRED_KEPT.toNanos()) {
                settings.remove(KEY + login);
                loggedOut.remove(login);
                expiredSinceNanos.remove(login);
            }
        });
    }
}
