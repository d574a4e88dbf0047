package dev.stationmaster.gateway.auth;

import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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

    private final SettingsStore settings;
    private final Clock clock;

    /// Logins that were ended, and until when (in epoch seconds) one of their tokens could live.
    private final Map<String, Long> loggedOut = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> firstLook = new CompletableFuture<>();
    /// Whoever sets it looks, and owns the field below until he takes it back.
    private final AtomicBoolean isLooking = new AtomicBoolean();

    private volatile Instant lookedAt = Instant.MIN;

    public Revocations(SettingsStore settings, Clock clock) {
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
        if (lookedAt.plus(LOOK_AFTER).isBefore(clock.instant()) && isLooking.compareAndSet(false, true)) {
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
            lookedAt = clock.instant();
            isLooking.set(false);
            firstLook.complete(null);
        }
    }

    private void lookForLogouts() {
        long now = clock.instant().getEpochSecond();
        settings.all().forEach((key, until) -> {
            if (key.startsWith(KEY)) {
                loggedOut.put(key.substring(KEY.length()), Long.valueOf(until));
                if (Long.parseLong(until) < now) {
                    settings.remove(key);
                }
            }
        });
        loggedOut.values().removeIf(until -> until < now);
    }
}
